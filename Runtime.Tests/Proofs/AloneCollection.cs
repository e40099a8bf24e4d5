namespace MemTrace.Tests.Proofs;

/// <summary>Tests that run while no other test does: they use the default trace or all meters, or their program needs the processors.</summary>
[CollectionDefinition(Name, DisableParallelization = true)]
public sealed class AloneCollection
{
    public const string Name = "alone";
}
