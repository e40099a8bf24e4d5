namespace MemTrace.Tool.Tests.Recounting;

/// <summary>How the findings and fixes of a program compare with its recount.</summary>
internal enum EngineOutcome
{
    /// <summary>A correct program has no warning, and keeps its counts.</summary>
    Accepted,

    FalseWarning,

    /// <summary>A fix has changed the counts or the behavior of a correct program.</summary>
    Harmed,

    /// <summary>No run has shown the fault of a twin. That does not prove it correct, so it is not judged.</summary>
    NoDrift,

    Silent,

    Undecided,

    Refused,

    /// <summary>Some holders are counted now, and the others keep their warnings.</summary>
    PartlyRepaired,

    Repaired,

    /// <summary>After the fixes, a twin still drifts, or behaves differently.</summary>
    WrongFix,
}
