namespace MemTrace.Tool.Tests.Engines;

/// <summary>How a twin differs from its correct program.</summary>
internal enum FaultKind
{
    MissingAddition,
    MissingSubtraction,
    WrongAmount,
    RepeatedUpdate,
    AssignedCounter,
    UpdateAtMove,
    AdditionAtRefusal,
    SubtractionBeforeAwait,
    SubtractionSkippedByException,
    UndisposedLease,
    UncountedField,
    UncountedAwait,
    UncountedClass,
}
