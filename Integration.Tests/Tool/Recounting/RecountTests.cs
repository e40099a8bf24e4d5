using MemTrace.Tool.Tests.Engines;

namespace MemTrace.Tool.Tests.Recounting;

/// <summary>Tests the generator of engines, the recount and the judge, without the analyzer.</summary>
public sealed class RecountTests
{
    private const string Subtract = "Bytes -= item.Length;";
    private const string Send = "await peer.SendAsync(item);";
    private const string Correct = $"try {{ {Send} }} finally {{ {Subtract} }}";

    [Fact]
    public void Seed_AlwaysGivesTheSamePrograms() => Assert.Equal(EngineProgram.Generate(7), EngineProgram.Generate(7));

    [Fact]
    public async Task EachKindOfFault_MakesACorrectProgramDrift()
    {
        HashSet<FaultKind?> missing = [.. Enum.GetValues<FaultKind>()];

        var pairs = Enumerable.Range(0, 500).TakeWhile(_ => missing.Count > 0).Select(EngineProgram.Generate);
        foreach (var (correct, twin) in pairs.Where(pair => missing.Contains(pair.Twin.Fault)))
        {
            Assert.Null((await Recount.OfAsync(correct)).FirstDrift);
            if ((await Recount.OfAsync(twin)).FirstDrift is not null)
                missing.Remove(twin.Fault);
        }

        Assert.Empty(missing);
    }

    [Theory]
    [InlineData(Correct, false)]
    [InlineData($"{Subtract} peer.Write(item); await peer.WaitAsync();", false)]
    [InlineData(Subtract + Send, true)]
    [InlineData(Send + Subtract, true)]
    [InlineData($"{Subtract} while (!peer.TryWrite(item)) await peer.WaitAsync();", true)]
    [InlineData($"Bytes += item.Length; try {{ {Send} }} finally {{ {Subtract} {Subtract} }}", true)]
    [InlineData($"try {{ {Send} }} finally {{ Bytes = _items.Sum(one => one.Length); }}", true)]
    public async Task BytesOfAWaitingCall_MustBeCountedOnceUntilTheirLastUse(string send, bool drifts) =>
        Assert.Equal(drifts, (await Recount.OfAsync(Outbox(send))).FirstDrift is not null);

    [Theory]
    [InlineData(Correct, false, nameof(EngineOutcome.Repaired))]
    [InlineData(Send, true, nameof(EngineOutcome.Refused))]
    [InlineData(Send, false, nameof(EngineOutcome.WrongFix))]
    [InlineData(Subtract, false, nameof(EngineOutcome.WrongFix))]
    [InlineData(Send + Subtract, true, nameof(EngineOutcome.WrongFix))]
    public async Task FixOfATwin_IsJudgedByItsCountsAndBehavior(string edited, bool hasWarningsLeft, string outcome)
    {
        var verdict = new ToolVerdict(["MT2008"], IsUndecided: false, Outbox(edited).Source, hasWarningsLeft);

        var judgement = await EngineJudgement.OfTwinAsync(
            Outbox(Send),
            verdict,
            await Recount.OfAsync(Outbox(Correct))
        );

        Assert.Equal(outcome, judgement.Outcome.ToString());
    }

    [Theory]
    [InlineData(Correct, nameof(EngineOutcome.FalseWarning))]
    [InlineData(Subtract + Send, nameof(EngineOutcome.Harmed))]
    public async Task WarningInACorrectProgram_IsAFailure(string edited, string outcome)
    {
        EngineProgram program = Outbox(Correct);
        var verdict = new ToolVerdict(["MT2008"], IsUndecided: false, Outbox(edited).Source, HasWarningsLeft: false);

        var judgement = await EngineJudgement.OfCorrectAsync(program, verdict, await Recount.OfAsync(program));

        Assert.Equal(outcome, judgement.Outcome.ToString());
    }

    private static EngineProgram Outbox(string send) =>
        new(
            $$"""
            public sealed class Engine(IPeer peer)
            {
                private readonly Queue<byte[]> _items = [];
                public long Bytes { get; private set; }
                public void Add(byte[] item) { _items.Enqueue(item); Bytes += item.Length; }
                public async Task SendAsync() { if (_items.TryDequeue(out var item)) { {{send}} } }
            }
            {{SupportTypes.Peer}}
            """,
            AllowsOverlap: true
        );
}
