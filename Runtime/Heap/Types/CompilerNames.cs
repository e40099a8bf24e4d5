namespace MemTrace;

/// <summary>Finds the user's names in those that the C# compiler gives to state machines, closures and lambdas.</summary>
/// <remarks><c>memtrace measure</c> compiles this file too.</remarks>
internal static class CompilerNames
{
    public const string EntryPoint = "<Main>$";

    /// <summary><c>Fire</c> for <c>&lt;&lt;Fire&gt;b__0&gt;d</c>. Empty if the name has none, as in <c>&lt;&gt;c</c>.</summary>
    public static string MemberIn(string name)
    {
        if (name == EntryPoint || !name.StartsWith('<') || name.LastIndexOf('>') is not (> 0 and var end))
            return name;

        // In a class name, a hyphen stands for each dot of an explicit implementation.
        return MemberIn(name[1..end].Replace('-', '.'));
    }
}
