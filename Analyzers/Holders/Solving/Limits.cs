namespace MemTrace.Analyzers.Holders.Solving;

/// <summary>The caps that cut off a flow. Each leaves an undecided holder.</summary>
/// <remarks>
/// None looks at the work that is done elsewhere. Only flows that meet at one value, or at one holder, compete.
/// <see cref="StepQueue.MayShorten"/> chooses between the tight and the wide cap of <see cref="ValueCaps"/>.
/// </remarks>
internal static class Limits
{
    /// <summary>The calls between two holders. No real flow comes near it; it bounds the queues of the solver.</summary>
    public const int Calls = 200;

    /// <summary>The slots around the bytes. A generic method can wrap its argument without end.</summary>
    public const int PathLength = 8;

    /// <summary>The objects around the bytes after a step that is only possible. Such a flow cannot give a warning.</summary>
    public const int ObjectsInDoubt = 1;

    /// <summary>The facts of one group at a value, if they lie in types that contain each other, or are nested and only possible. Those have endless variants.</summary>
    public const int MarginalFactsAtValue = 2;

    /// <summary>Up to this length of a path, each class of message has its own group. Longer ones come from objects that all refer to each other.</summary>
    public const int PathLengthOfMessage = 4;

    /// <summary>With the wide cap, the distinct paths of one group at a value: those of messages, or shortened ones.</summary>
    public const int OrdinaryPathsAtValue = 64;

    /// <summary>The same for longer and marginal paths.</summary>
    public const int OtherPathsAtValue = 8;

    /// <summary>With the wide cap, the facts of one group at a value, over all its paths and all calls that bring them.</summary>
    public const int FactsOfAllPaths = 128;

    /// <summary>In a recursive interpreter, each of thousands of arrivals at one field can have thousands of callers.</summary>
    public const int ChainsOfHolder = 1000;

    /// <summary>The same for flows that are only possible. One of them is enough to make the holder undecided.</summary>
    public const int PossibleChainsOfHolder = 16;

    /// <summary>With the tight cap, the facts of one group at a value. The number of paths multiplies with each slot, and real holders have short ones.</summary>
    public static int FactsAtValue(int depth) =>
        depth switch
        {
            <= 2 => 64,
            3 => 8,
            _ => 4,
        };
}
