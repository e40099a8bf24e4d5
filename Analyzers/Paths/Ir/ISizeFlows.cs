namespace MemTrace.Analyzers.Paths.Ir;

/// <summary>What the members of a class do with the amounts that they add and subtract.</summary>
internal interface ISizeFlows
{
    /// <summary>Whether a member subtracts a number that may make up for any addition, as a send window does.</summary>
    bool SubtractsOtherNumbers { get; }

    /// <summary>Whether a member subtracts an amount that it has not added itself, such as the size of a queued element.</summary>
    bool SubtractsForOtherCalls { get; }

    /// <summary>Whether the member that has an addition also subtracts an amount from the same variable.</summary>
    bool IsPaired(Site addition);
}
