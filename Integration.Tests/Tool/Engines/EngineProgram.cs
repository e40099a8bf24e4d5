namespace MemTrace.Tool.Tests.Engines;

/// <summary>The source of a class <c>Engine</c> that keeps buffers and counts them, with the types that it uses.</summary>
/// <param name="Source">One file.</param>
/// <param name="Overhead">What a count may add to the length of each buffer.</param>
/// <param name="AllowsOverlap">Whether a call may start while another one awaits.</param>
/// <param name="Fault">Null for a correct program.</param>
internal sealed record EngineProgram(
    string Source,
    int Overhead = 0,
    bool AllowsOverlap = false,
    FaultKind? Fault = null
)
{
    /// <summary>Each buffer's length is a multiple of this.</summary>
    public const int BlockSize = 1000;

    /// <summary>It lies between two multiples of the block size, so an overhead never decides whether it is reached.</summary>
    public const int Limit = 20 * BlockSize + BlockSize / 2;

    /// <summary>A correct program, and a twin with one fault. Each kind that the program allows is equally likely.</summary>
    public static (EngineProgram Correct, EngineProgram Twin) Generate(int seed)
    {
        var sites = new EngineChoices(seed, faultSite: null);
        EngineProgram correct = new EngineWriter(sites).Write();
        var ofOneKind = sites.Pick([.. sites.FaultSites.Index().GroupBy(site => site.Item, site => site.Index)]);
        EngineProgram twin = new EngineWriter(new(seed, sites.Pick([.. ofOneKind]))).Write();
        return (correct, twin with { Fault = ofOneKind.Key });
    }
}
