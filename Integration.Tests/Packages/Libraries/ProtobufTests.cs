using System.Diagnostics;
using System.Runtime.InteropServices;
using MemTrace.Analyzers.Tests.Holders.Forms;
using MemTrace.Analyzers.Tests.Support;
using MemTrace.Tool.Tests;
using Microsoft.CodeAnalysis;

namespace MemTrace.Packages.Tests.Libraries;

public sealed class ProtobufTests
{
    private const string Schema = """
        syntax = "proto3";
        message Chunk { bytes data = 1; string name = 2; }
        message Chunks {
            repeated bytes parts = 1;
            repeated Chunk items = 2;
            map<int32, bytes> by_id = 3;
            oneof last { bytes raw = 4; int32 id = 5; }
        }
        """;

    private const string Fields = """
        private readonly Chunks _batch = new();
        private ByteString Copy() => ByteString.CopyFrom(cache.Get(1));
        private static void Count([ReportsMemory] long bytes) { }
        """;

    private static readonly Lazy<SyntaxTree> s_messages = new(GenerateMessages);
    private static readonly MetadataReference s_library = MetadataReference.CreateFromFile(
        typeof(Google.Protobuf.ByteString).Assembly.Location
    );

    [Theory]
    [InlineData("Copy()")]
    [InlineData("Copy().Memory")]
    [InlineData("Copy().ToBase64()")]
    [InlineData("new Chunk { Data = Copy() }")]
    [InlineData("new Chunk { Data = UnsafeByteOperations.UnsafeWrap(cache.Get(1)) }")]
    [InlineData("new Chunk { Data = Copy() }.ToByteArray()")]
    [InlineData("new Chunks { Parts = { Copy() } }.Clone()")]
    [InlineData("new Chunks { Raw = Copy() }")]
    public async Task KeptValue_IsUncounted(string value) =>
        Assert.Equal("MT1010 _kept", await CheckAsync($"_kept.Add({value});"));

    [Theory]
    [InlineData("_batch.Parts.Add(Copy());")]
    [InlineData("_batch.Items.Add(new Chunk { Data = Copy() });")]
    [InlineData("_batch.ById[1] = Copy();")]
    [InlineData("_batch.MergeFrom(new Chunks { Parts = { Copy() } });")]
    public async Task MessageThatGrows_IsShownAtTheFieldThatHasIt(string statements) =>
        Assert.Equal("MT1010 _batch", await CheckAsync(statements));

    [Theory]
    [InlineData("var part = Copy(); Count(part.Length); _batch.Parts.Add(part);")]
    [InlineData("var chunk = new Chunk { Data = Copy() }; Count(chunk.CalculateSize()); _kept.Add(chunk);")]
    [InlineData("var all = new Chunks { Parts = { Copy() } }; Count(all.CalculateSize()); _kept.Add(all);")]
    [InlineData("_kept.Add(Chunk.Parser.ParseFrom(cache.Get(1)));")]
    [InlineData("_kept.Add(ByteString.CopyFrom(cache.Get(1), 0, 16));")]
    [InlineData("_kept.Add(new Chunk { Data = Copy() }.Name);")]
    [InlineData("new Chunk { Data = Copy() }.WriteTo(System.IO.Stream.Null);")]
    [InlineData("_batch.Raw = Copy();")]
    public async Task CountedParsedOrDroppedBytes_GetNoFinding(string statements) =>
        Assert.Empty(await CheckAsync(statements));

    [Fact]
    public async Task FilledReply_ProvesNothingAboutOtherMessages()
    {
        const string Members = """
            public void Fill(Chunk reply) => reply.Data = Copy();
            public void Upload(Chunk request) => _kept.Add(request.Data);
            """;

        Assert.Equal("MT5001 _kept", await CheckAsync("", Members));
    }

    private static Task<string> CheckAsync(string statements, string members = "") =>
        FormRun
            .Project(statements, "using Google.Protobuf;", Fields + members)
            .AddSyntaxTrees(s_messages.Value)
            .AddReferences(s_library)
            .FindingsAsync();

    private static SyntaxTree GenerateMessages()
    {
        using UserFolder folder = new();
        folder.Write("chunk.proto", Schema);
        var compiler =
            OperatingSystem.IsWindows() ? "windows_x64/protoc.exe"
            : OperatingSystem.IsMacOS() ? "macosx_x64/protoc"
            : $"linux_{RuntimeInformation.OSArchitecture}/protoc".ToLowerInvariant();
        using var run = Process.Start(
            $"{AppContext.GetData("GrpcTools")}/tools/{compiler}",
            [$"--proto_path={folder.Path}", $"--csharp_out={folder.Path}", "chunk.proto"]
        );
        run.WaitForExit();
        Assert.Equal(0, run.ExitCode);
        return TestCompilation.Create(File.ReadAllText(Path.Combine(folder.Path, "Chunk.cs")), "/App/Chunk.cs").Tree;
    }
}
