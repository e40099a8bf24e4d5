namespace MemTrace.Packages.Tests.Builds;

/// <summary>What the consumer projects are made of.</summary>
internal static class ConsumerSources
{
    /// <summary>Stops the search for settings of folders above, and gives all consumers the same ones.</summary>
    public static string BuildProperties(string compilerServer) => $"""
        <Project>
          <PropertyGroup>
            <UseSharedCompilation>true</UseSharedCompilation>
            <SharedCompilationId>{compilerServer}</SharedCompilationId>
            <EnableNETAnalyzers>false</EnableNETAnalyzers>
            <NuGetAudit>false</NuGetAudit>
            <ErrorLog Condition="'$(ErrorLog)' == ''">$(MSBuildProjectDirectory)/findings.sarif,version=2.1</ErrorLog>
          </PropertyGroup>
        </Project>
        """;

    /// <summary>An apply path that forgets to report what it copied; the trace is in reach.</summary>
    public const string LeakingApply = """
        using MemTrace;

        public sealed class ApplyPath(EntryCache cache, MemoryTrace trace)
        {
            public string TraceName => trace.Name;

            public int Apply(long first, long end)
            {
                using CachedEntries committed = cache.CopyRange(first, end);
                return committed.Count;
            }
        }
        """;

    /// <summary>A warning (MT1001) and a suggestion (MT1009) of one category.</summary>
    public static string WarningAndSuggestion(string className) => $$"""
        using MemTrace;

        public sealed class {{className}}(EntryCache cache, MemoryTrace trace)
        {
            public int Forgets()
            {
                using CachedEntries batch = cache.CopyRange(1, 2);
                return batch.Count;
            }

            public void ReportsTheSize()
            {
                using CachedEntries batch = cache.CopyRange(1, 2);
                trace.Add(batch.TotalBytes);
                trace.Subtract(batch.TotalBytes);
            }
        }
        """;

    /// <summary>A brief copy (MT1008), and a release that only an exception skips (MT2002).</summary>
    public const string Brief = """
        using MemTrace;

        public sealed class Brief(EntryCache cache, MemoryTrace trace)
        {
            [LendsMemory]
            public byte[] Page { get; } = new byte[4096];

            public int Copies(Brief other) => other.Page.ToArray().Length;

            public void ReleasesLate(Stream file)
            {
                CachedEntries batch = cache.CopyRange(1, 2);
                trace.Report(batch);
                file.Flush();
                batch.Dispose();
            }
        }
        """;

    /// <summary>Correct code that the analysis cannot check.</summary>
    public const string Undecided = """
        using MemTrace;

        public sealed class Undecided(EntryCache cache, MemoryTrace trace)
        {
            public async Task Run()
            {
                using CachedEntries batch = await await Task.WhenAny(Task.FromResult(cache.CopyRange(1, 2)));
                trace.Report(batch);
            }
        }
        """;

    /// <summary>Each way to set a severity, in the file that is named for it.</summary>
    public const string Severities = """
        root = true

        [ByCategory.cs]
        dotnet_analyzer_diagnostic.category-MemTrace.Reporting.severity = error

        [MemTrace.Annotations.ByCategory.txt]
        dotnet_analyzer_diagnostic.category-MemTrace.Configuration.severity = error
        dotnet_analyzer_diagnostic.severity = none

        [*ForAllAnalyzers.*]
        dotnet_analyzer_diagnostic.severity = none

        [ByRule.cs]
        dotnet_diagnostic.MT1001.severity = suggestion
        dotnet_diagnostic.MT1009.severity = error
        """;

    /// <summary>A leak, a partial report and a correct use of a vocabulary that the project made for itself, in C# 7.3.</summary>
    public const string OwnVocabulary = """
        using System;
        using MemTrace;

        public sealed class Batch
        {
            [MemoryBytes(MemoryPortion.Dangling)] public long DanglingBytes => 1;
            [MemoryBytes(MemoryPortion.NonDangling)] public long NonDanglingBytes => 2;
            [MemoryBytes] public long TotalBytes => 3;
        }

        public sealed class Cache
        {
            [TracksMemory] public Batch Take() => new Batch();
        }

        public sealed class Ledger
        {
            public void Add([ReportsMemory] long bytes) => Console.WriteLine(bytes);
        }

        public sealed class LibraryUses
        {
            public void Forgets(Cache cache)
            {
                Batch forgotten = cache.Take();
                Console.WriteLine(forgotten.GetHashCode());
            }

            public void ReportsPart(Cache cache, Ledger ledger)
            {
                Batch partly = cache.Take();
                ledger.Add(partly.DanglingBytes);
            }

            public void ReportsAll(Cache cache, Ledger ledger)
            {
                Batch whole = cache.Take();
                ledger.Add(whole.TotalBytes);
            }
        }
        """;

    /// <summary>Uses a contract of the library, and an attribute that both projects generate.</summary>
    public const string FriendUses = """
        using MemTrace;

        public static class FriendUses
        {
            [TracksMemory(MemoryPortion.All)] public static Batch Forward(Cache cache) => cache.Take();

            public static int Forgets(Cache cache) => cache.Take().GetHashCode();
        }
        """;

    /// <summary>A library that knows nothing of this project.</summary>
    public const string Vendor = """
        namespace Vendor
        {
            public sealed class Log
            {
                public byte[] Read(long first, long end) => new byte[end - first];
                public byte[] Peek(long index) => new byte[index];
            }

            public static class Meter
            {
                public static void Count(byte[] batch) => System.Console.WriteLine(batch.Length);
            }
        }
        """;

    /// <summary>What the vendor's package says of its own library.</summary>
    public const string VendorAnnotations = """
        // Copies leave the log here.
        TracksMemory ; M:Vendor.Log.Read(System.Int64,System.Int64)
        ReportsMemory ; M:Vendor.Meter.Count(System.Byte[]) ; #0
        """;

    /// <summary>Hands the vendor's annotation file to every project that uses the vendor's library.</summary>
    public const string VendorTargets = """
        <Project>
          <ItemGroup>
            <AdditionalFiles Include="$(MSBuildThisFileDirectory)MemTrace.Annotations.Vendor.txt" />
          </ItemGroup>
        </Project>
        """;

    /// <summary>Uses two members of the vendor's: one that its package marks, one that the project's own file marks.</summary>
    public const string VendorUses = """
        using Vendor;

        public static class Uses
        {
            public static void ForgetsRead(Log log)
            {
                byte[] read = log.Read(1, 2);
                Console.WriteLine(read.Length);
            }

            public static void ForgetsPeek(Log log)
            {
                byte[] peeked = log.Peek(1);
                Console.WriteLine(peeked.Length);
            }

            public static void Counts(Log log) => Meter.Count(log.Read(1, 2));
        }
        """;

    public static string Project(string content, string framework = "net11.0") => $"""
        <Project Sdk="Microsoft.NET.Sdk">
          <PropertyGroup>
            <TargetFramework>{framework}</TargetFramework>
            <ImplicitUsings Condition="'$(TargetFramework)' == 'net11.0'">enable</ImplicitUsings>
          </PropertyGroup>
          {content}
        </Project>
        """;
}
