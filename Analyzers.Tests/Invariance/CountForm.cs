namespace MemTrace.Analyzers.Tests.Invariance;

/// <summary>One way to write a <see cref="CountedProgram"/>.</summary>
/// <param name="Wrapper">What holds the bytes between the statements.</param>
/// <param name="Count">Where the statement that counts them is.</param>
/// <param name="Release">Where the one that releases them is.</param>
/// <param name="Added">The constant that is added with a size.</param>
/// <param name="Subtracted">The one that is subtracted with it.</param>
internal sealed record CountForm(Wrapper Wrapper, Placement Count, Placement Release, int Added, int Subtracted)
{
    public static readonly CountForm Plain = new(Wrapper.None, Placement.InPlace, Placement.InPlace, 0, 0);

    public static CountForm Pick(Random random)
    {
        int constant = random.Next(2) * 24;
        return new(Any<Wrapper>(), Any<Placement>(), Any<Placement>(), constant, constant);

        T Any<T>()
            where T : struct, Enum => random.GetItems(Enum.GetValues<T>(), 1)[0];
    }
}

internal enum Wrapper
{
    None,
    Record,
    Tuple,
    Union,
}

internal enum Placement
{
    InPlace,
    Helper,
    ExtensionBlock,
}
