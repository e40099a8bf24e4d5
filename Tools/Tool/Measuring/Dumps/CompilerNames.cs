using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Measuring.Dumps;

/// <summary>Finds the user's names in those that the C# compiler gives to state machines, closures and lambdas.</summary>
internal static class CompilerNames
{
    private const string EntryPoint = WellKnownMemberNames.TopLevelStatementsEntryPointMethodName;

    /// <summary>Splits <c>Jobs+&lt;&gt;c+&lt;&lt;Fire&gt;b__0&gt;d</c> into the user's class and the innermost generated one.</summary>
    /// <remarks>A file-local class has a generated name too, but it is not nested.</remarks>
    public static (string Written, string? Generated) Split(string type) =>
        type.IndexOf("+<", StringComparison.Ordinal) is >= 0 and var end
            ? (type[..end], type[(type.LastIndexOf('+') + 1)..])
            : (type, null);

    /// <summary><c>Fire</c> for <c>&lt;&lt;Fire&gt;b__0&gt;d</c>. Empty if the name has none, as in <c>&lt;&gt;c</c>.</summary>
    public static string MemberIn(string name)
    {
        if (name == EntryPoint || !name.StartsWith('<') || name.LastIndexOf('>') is not (> 0 and var end))
            return name;

        // In a class name, a hyphen stands for each dot of an explicit implementation.
        return MemberIn(name[1..end].Replace('-', '.'));
    }
}
