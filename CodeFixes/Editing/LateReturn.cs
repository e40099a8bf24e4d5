using MemTrace.CodeFixes.Copies;
using Microsoft.CodeAnalysis;
using static MemTrace.CodeFixes.Editing.NewStatement;

namespace MemTrace.CodeFixes.Editing;

/// <summary>Writes a <c>return</c> whose value is computed before other statements, because it reads the copy that they release.</summary>
internal static class LateReturn
{
    /// <param name="near">The new variable gets a name that is free here.</param>
    /// <param name="value">What is returned.</param>
    /// <param name="between">What runs between the value and the <c>return</c>.</param>
    public static NewStatement[] Statements(SyntaxNode near, string value, NewStatement[] between)
    {
        var result = NewNames.For("result", near);
        return [Line($"var {result} = {value};"), .. between, Line($"return {result};")];
    }
}
