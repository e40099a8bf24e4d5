using System.Text.RegularExpressions;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Text;
using static MemTrace.Analyzers.Tests.Holders.HolderRun;

namespace MemTrace.Analyzers.Tests.Holders.Reuse;

/// <summary>After seeded edits, each reused result equals a fresh one. An edit chooses another text for one <c>&lt;&lt;a|b&gt;&gt;</c>.</summary>
[LongTest]
public sealed partial class RandomEditTests
{
    private const string Storage = """
        <<|#pragma warning disable MT1010>>
        using MemTrace;
        public sealed class Node { public byte[] Data = []; public Node? Next; }
        public sealed class Cache
        {
            private readonly Dictionary<int, Node> _nodes = [];
            [LendsMemory] public Node Find(int key) => _nodes[key];
            [LendsMemory] public byte[] Get(int key) => _nodes[key].Data;
            public static void Swap([OwnsMemory] ref byte[] bytes) { <<|bytes = new byte[4096];>> }
        }
        public sealed class Recency
        {
            private Node? _newest;
            public void Touch(Cache cache) => _newest = cache.Find(1);
            public bool IsLast(Node node) => <<true|node.Next is null>>;
        }
        public sealed class Envelope
        {
            public byte[] Raw = [];
            public byte[] Content => <<[]|Raw>>;
            public static byte[] Filter(byte[] bytes) { return <<[]|bytes>>; }
        }
        public sealed class Outbox
        {
            public int Idle() { <<|int unused = 0;|if (true) { }>> return 0; }
            private readonly Queue<byte[]> _items = [];
            <<[CountsMemory]|>> private long _bytes;
            public void Add(byte[] bytes) { _items.Enqueue(bytes); <<|_bytes += bytes.Length;>> }
            public void Drop() { <<|_bytes -= _items.Dequeue().Length;>> }
            public void Preload(Cache cache) { <<|Add(cache.Get(0).ToArray());>> }
        }
        public sealed class Note(byte[] text)
        {
            public int Size => <<0|1|text.Length>>;
        }
        public sealed class Filler
        {
            public Filler(Cache cache, List<byte[]> target) => target.Add(cache.Get(1).ToArray());
        }
        public static class Jobs { public static void Run(Filler job) { } }
        """;

    private const string Sender = """
        <<|#define AUDIT>>
        public sealed partial class Sender(Cache cache, Outbox outbox)
        {
            public void Typing() { <<|var text = ;|Console.|"open|Console.WriteLine(1);>>
            }
            <<|#pragma warning disable MT1010|#pragma warning disable MT1007>>
            private readonly List<byte[]> _kept = [], _filled = [], _audited = [], _swapped = [], _twice = [];
            private readonly List<Note> _notes = [];
            private byte[]? _last, _opened, _filtered;
            private byte[] Read() => cache.Get(1).ToArray();
            public void First() => _twice.Add(Read());
            public byte[] Current => <<[]|cache.Get(3)|Read()>>;
            public void Keep() { <<|_kept.Add(cache.Get(2));|_kept.Add(Read());>> }
            public void Remember() => _last = Current;
            public void Open() => _opened = new Envelope { Raw = Read() }.Content;
            public void Filter() => _filtered = Envelope.Filter(Read());
            public void Send() { <<outbox.Add(Read());|>> }
            public void Annotate() => _notes.Add(new Note(Read()));
            public void Fill() => Jobs.Run(new(cache, _filled));
            public string Name() => <<""|nameof(Filler)>>;
            public void Check() => Audit(Read());
            [System.Diagnostics.Conditional("AUDIT")] private void Audit(byte[] bytes) => _audited.Add(bytes);
            public void Exchange(byte[] bytes) { Cache.Swap(ref bytes); _swapped.Add(bytes); }
        }
        """;

    private static readonly string Relay = $$"""
        <<|// {{new string('-', Sender.Length)}}>>
        public sealed partial class Sender
        {
            public int Level { get { return <<0|1 + 2>>; } set { <<|_ = value;>> } }
            public void Second() => _twice.Add(Read());
            [MemTrace.CountsMemory] private long _inFlight;
            public async Task WriteAsync(System.IO.Stream peer)
            {
                <<|// A comment in a body that is read.>>
                var copy = Read();
                _inFlight += copy.Length;
                <<|_inFlight -= copy.Length;>>
                await peer.WriteAsync(copy);
            }
        }
        """;

    public static TheoryData<int> Seeds => [0, 1];

    public static TheoryData<string> Programs => HolderProgramTests.Names;

    /// <summary>An even seed has the storage in a referenced project.</summary>
    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task EditsInAWorkspace_GiveTheResultsOfFreshRuns(int seed)
    {
        using var workspace = new TestSolution();
        workspace.Add("Storage", "");
        workspace.Add("App", "", seed % 2 == 0 ? ["Storage"] : []);
        var (app, below) = (
            workspace.DocumentOf("App").Project.Id,
            workspace.DocumentOf(seed % 2 == 0 ? "Storage" : "App").Project.Id
        );
        EditedFile[] files = [new(below, Storage), new(app, Sender), new(app, Relay)];
        var solution = workspace.Solution;
        foreach (var (index, file) in files.Index())
            solution = solution.AddDocument(file.Id, $"{index}.cs", file.Text, filePath: workspace.PathOf($"{index}"));
        var (random, session) = (new Random(seed), new EditSession());
        var choices = files.SelectMany(file => file.Choices.Select(choice => (file, choice))).ToArray();
        List<Work> work = [];

        for (var iteration = 0; iteration < 4; iteration++)
        {
            random.Shuffle(choices);
            foreach (var (file, choice) in choices)
            {
                file.Change(choice, random);
                solution = solution.WithDocumentText(file.Id, file.Text);

                // An editor skips snapshots while the user types.
                if (random.Next(8) == 0)
                    continue;
                var project = solution.GetProject(app)!;
                work.Add(session.Analyze((await project.GetCompilationAsync(Token))!, project.AnalyzerOptions));
            }
        }

        Assert.InRange(work.Count(kind => kind == Work.None), work.Count / 5, work.Count * 4 / 5);
        Assert.InRange(work.Count(kind => kind == Work.PartialRun), work.Count / 5, work.Count * 4 / 5);
    }

    /// <summary>The stored programs reach each part of the analysis, so this shows a read that the footprint lacks.</summary>
    [Theory]
    [MemberData(nameof(Programs))]
    public void TypingABodyOfAStoredProgram_GivesTheResultOfAFreshRun(string name)
    {
        var (project, file) = TestCompilation.Create(HolderProgramTests.Programs[name].Source);
        var bodies = file.GetRoot(Token)
            .DescendantNodes()
            .Where(node => node is BlockSyntax or ArrowExpressionClauseSyntax && node.Parent is MemberDeclarationSyntax)
            .ToArray();
        var body = bodies[new Random(file.Length).Next(bodies.Length)];
        var stub = file.GetText(Token).Replace(body.Span, body is BlockSyntax ? "{ throw null; }" : "=> throw null");
        var session = new EditSession();

        Assert.False(session.Reuses(With(stub)));
        session.Reuses(project);
        Assert.True(session.Reuses(With(file.GetText(Token).Replace(0, 0, "\n"))));

        Compilation With(SourceText text) => project.ReplaceSyntaxTree(file, file.WithChangedText(text));
    }

    [GeneratedRegex("<<(.*?)>>")]
    private static partial Regex Choice();

    private sealed class EditedFile(ProjectId project, string template)
    {
        private readonly Dictionary<int, (int Option, int NewLines)> _chosen = [];

        public DocumentId Id { get; } = DocumentId.CreateNewId(project);

        public IEnumerable<Match> Choices => Choice().Matches(template);

        public SourceText Text => SourceText.From(Choice().Replace(template, TextOf));

        public void Change(Match choice, Random random)
        {
            var count = OptionsOf(choice).Length;
            var other = (_chosen.GetValueOrDefault(choice.Index).Option + random.Next(1, count)) % count;
            _chosen[choice.Index] = (other, random.Next(3));
        }

        private static string[] OptionsOf(Match choice) => choice.Groups[1].Value.Split('|');

        private string TextOf(Match choice)
        {
            var (option, newLines) = _chosen.GetValueOrDefault(choice.Index);
            return OptionsOf(choice)[option] + new string('\n', newLines);
        }
    }
}
