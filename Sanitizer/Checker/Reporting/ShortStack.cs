using System.Diagnostics;
using System.Reflection;

namespace MemTrace.Sanitizer.Reporting;

/// <summary>Reduces a stack to the innermost methods of the user's code and its packages, as they are named in source.</summary>
internal static class ShortStack
{
    private const int MaxFrames = 10;

    private static readonly string[] s_hiddenNamespaces =
    [
        "System.",
        "Xunit.",
        "NUnit.",
        "TUnit.",
        "Microsoft.Testing.",
        "Microsoft.TestPlatform.",
        "Microsoft.VisualStudio.TestPlatform.",
        "Microsoft.VisualStudio.TestTools.",
        "MemTrace.Sanitizer.Generated.",
    ];

    public static string[] Of(StackTrace? stack)
    {
        IEnumerable<MethodBase?> methods = (stack?.GetFrames() ?? []).Select(frame => frame.GetMethod());

        // An async method has two frames with one name, and a recursive one has many.
        return [.. methods.OfType<MethodBase>().Where(IsShown).Select(Name).Distinct().Take(MaxFrames)];
    }

    /// <summary>Hides the checker, .NET, the test frameworks, and the helpers that the compiler adds for base calls.</summary>
    private static bool IsShown(MethodBase method) =>
        method.DeclaringType is { FullName: { } name } type
        && !method.Name.StartsWith("<>", StringComparison.Ordinal)
        && type.Assembly != typeof(ShortStack).Assembly
        && !s_hiddenNamespaces.Any(prefix => name.StartsWith(prefix, StringComparison.Ordinal));

    private static string Name(MethodBase method)
    {
        // The compiler moves the code of Read into members and nested types with names like <Read>b__0 and <Read>d__1.
        string? name = SourceName(method.Name);
        Type type = method.DeclaringType;
        for (; type.Name[0] == '<' && type.DeclaringType is not null; type = type.DeclaringType)
            name ??= SourceName(type.Name);
        return $"{type.FullName.Replace('+', '.')}.{name ?? method.Name}";
    }

    private static string? SourceName(string name) =>
        name[0] == '<' && name.TrimStart('<').Split('>')[0] is { Length: > 0 } inner ? inner : null;
}
