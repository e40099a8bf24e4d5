using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Verdicts;

namespace MemTrace.Analyzers.Tests.Support;

/// <summary>Builds and explores a function that has no source.</summary>
internal sealed class TestFunction : FunctionBuilder
{
    public static readonly Acquisition Source = new(
        AcquisitionKind.Call,
        new TestSite(1),
        "Take",
        Portion.All,
        new CopyLayout(new CopyType(), NeedsRelease: false, Disposal.None, IsWrapper: false)
    );

    public TestFunction(int parameterCount = 0)
        : base(parameterCount) => Site = new TestSite(0);

    public int Input() => Emit(OpCode.Input, []);

    public int Acquire() => Emit(OpCode.Acquire, [], Source);

    public void Report(int copy) =>
        Do(OpCode.Report, [copy], new Accounting(Portion.All, ArgumentForm.Argument, Source.Layout.Type, Site));

    public int Call(Function callee, params int[] arguments) =>
        Emit(OpCode.Call, arguments, new InlineCallee(callee.Name, () => callee));

    public Function Build(int? result = null) => Build("test", FunctionKind.Member, result ?? Null());

    public Exploration Explore(ExecutionOptions? options = null) =>
        CheckedRun.Of(Build(), options ?? new()).Exploration;

    private sealed class CopyType : IrType
    {
        public override Interval Range => Interval.NotNull;

        public override IrType? Element => null;

        public override bool Has(TypeTraits traits) => traits.HasFlag(TypeTraits.HoldsCopies);

        public override bool IsSubtypeOf(IrType other) => other == this;

        public override bool Overlaps(IrType other) => other == this;
    }
}

internal sealed record TestSite(int Line) : Site
{
    public override int Position => Line;

    public override bool Contains(Site other) => other == this;
}
