namespace MemTrace.Analyzers.Paths.Ir;

/// <summary>What an instruction has beside its registers. Each <see cref="OpCode"/> names its case. The default is no operand.</summary>
internal union Operand(
    double,
    bool,
    string?,
    Func<bool>,
    Accounting,
    Acquisition,
    Boundary,
    Callee,
    CloneKind,
    Field,
    InputRole,
    Interval,
    IrType?,
    Portion,
    Reason,
    Site?,
    UseKind
);
