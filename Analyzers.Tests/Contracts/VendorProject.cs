using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using MemTrace.Analyzers.Rules.Configuration;
using MemTrace.Analyzers.Rules.Reporting;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Emit;
using Xunit;

namespace MemTrace.Analyzers.Tests.Contracts;

/// <summary>A library with members of every kind, and projects that annotate it.</summary>
internal static class VendorProject
{
    public const string FilePath = "/src/App/MemTrace.Annotations.txt";

    public const string Library = """
        using System;
        using System.Collections.Generic;

        namespace Vendor
        {
            public sealed class Batch { public int Count; }
            public interface IReader<T> { Batch Read(T key); Batch this[T key] { get; } }
            public delegate Batch Loader(int id);

            public class Log : IReader<int>
            {
                private Batch _last;
                public Log() { }
                public Log(Batch first) { }
                public Batch Current;
                public event Action Changed;
                public extern Batch Last { get; set; }
                public extern Batch this[long index] { get; set; }
                public extern Batch Read(long first, long end);
                public extern Batch Read(string name);
                public extern void Read(Batch into);
                public extern Batch Next();
                public extern Batch Next(int count);
                public extern Batch Many(List<int> ids);
                public extern Batch Many(int[][,] ids);
                public extern Batch Many(params string[] names);
                public extern Batch Many(Dictionary<string, List<int?>> ids);
                public extern Batch Seek(int at);
                public extern Batch Seek(int? at);
                public extern Batch Seek(in int at);
                public extern Batch Seek((long First, long End) range);
                public extern Batch Seek(dynamic at, nint hint);
                public extern unsafe Batch Seek(byte* at, delegate*<int, void> done);
                public extern T Get<T>(int id);
                public extern Batch Find(int id);
                public extern T Find<T>(int id);
                public extern Batch Open(Cursor cursor);
                public extern Batch Open(Other.Cursor cursor);
                public extern Batch @checked(int @event);
                public extern bool TryRead(long first, out Batch batch);
                extern Batch IReader<int>.Read(int key);
                extern Batch IReader<int>.this[int key] { get; }
                public static extern Log operator +(Log left, Log right);
                public static extern Log operator checked +(Log left, Log right);
                public static extern Log operator >>(Log log, int count);
                public static extern Log operator ~(Log log);
                public static extern implicit operator Batch(Log log);
                public static extern explicit operator byte[](Log log);
                public class Cursor { public extern Batch Fetch(int count); }
            }

            public class FileLog : Log { }

            public class Store<T>
            {
                public Store(T first) { }
                public extern Batch Load(T key);
                public class Shard<TKey> { public extern Batch Load<TResult>(T value, TKey key, TResult[] results); }
            }

            public class Queue<T> { public extern bool TryAdd(T item); }
            public class Meter { public extern void Count(Batch batch); }
            public static class LogExtensions { public static extern Batch Take(this Log log, int count); }
        }

        namespace Vendor.Other { public class Cursor { public extern Batch Fetch(int count); } }
        namespace Vendor.Storage.V1 { public class Journal { public extern Batch Replay(); } }
        """;

    /// <summary>The library as source.</summary>
    public static CSharpCompilation Source { get; } = ContractCompilation.CreateBare(Library);

    /// <summary>A project that references the compiled library.</summary>
    public static CSharpCompilation Consumer { get; } = ContractCompilation.CreateBare().AddReferences(Compile());

    public static MetadataReference Compile(bool referenceAssembly = false)
    {
        using var image = new MemoryStream();
        var options = new EmitOptions(metadataOnly: referenceAssembly, includePrivateMembers: !referenceAssembly);
        Assert.True(Source.WithAssemblyName("Vendor").Emit(image, options: options).Success);
        return MetadataReference.CreateFromImage(image.ToArray());
    }

    /// <summary>The findings of MT1001 and the configuration rules, each as <c>id: message</c>.</summary>
    public static Task<string[]> AnalyzeAsync(this Compilation compilation, string annotations) =>
        compilation.AnalyzeAsync([new TextFile(FilePath, annotations)]);

    public static async Task<string[]> AnalyzeAsync(
        this Compilation compilation,
        ImmutableArray<AdditionalText> files,
        params (string Name, string Value)[] properties
    )
    {
        var options = new BuildProperties(
            properties.ToDictionary(one => "build_property." + one.Name, one => one.Value)
        );
        var found = await compilation
            .WithAnalyzers(
                [new MT1001NeverReported(), new MT4001UnreadableAnnotation(), new MT4002UnknownAnnotation()],
                new AnalyzerOptions(files, options)
            )
            .GetAnalyzerDiagnosticsAsync(TestContext.Current.CancellationToken);
        return [.. found.Select(one => $"{one.Id}: {one.GetMessage()}").Order(StringComparer.Ordinal)];
    }

    public static async Task<string> IdsAsync(this Task<string[]> findings) =>
        string.Join(' ', (await findings).Select(finding => finding.Split(':')[0]));

    private sealed class BuildProperties(Dictionary<string, string> values) : AnalyzerConfigOptionsProvider
    {
        public override AnalyzerConfigOptions GlobalOptions { get; } = new Values(values);

        public override AnalyzerConfigOptions GetOptions(SyntaxTree tree) => GlobalOptions;

        public override AnalyzerConfigOptions GetOptions(AdditionalText textFile) => GlobalOptions;
    }

    private sealed class Values(Dictionary<string, string> values) : AnalyzerConfigOptions
    {
        public override bool TryGetValue(string key, [NotNullWhen(true)] out string? value) =>
            values.TryGetValue(key, out value);
    }
}
