using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.CodeFixes.Contracts;
using MemTrace.CodeFixes.Copies;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;

namespace MemTrace.CodeFixes.Counting;

/// <summary>Writes the node that shows a member: the child <c>Type.member</c> of the only trace in scope, or else of <c>Default</c>.</summary>
internal static class TraceNode
{
    private const int MaximumLineLength = 120;

    /// <summary>The call that gives the node of a field, or of the method whose calls hold the bytes.</summary>
    public static string ChildFor(ISymbol member) => $".Child(\"{MemberWords.ClassOf(member)}.{member.Name}\")";

    /// <summary>The trace to make that call on.</summary>
    /// <param name="inScope">The members and parameters that the new code may read, and that have their value by then.</param>
    /// <param name="preferred">The name of the one to take if several are traces, or null.</param>
    /// <param name="edit">The edit of the file that gets the code.</param>
    /// <param name="position">The place of the code.</param>
    public static string ParentOf(IEnumerable<ISymbol> inScope, string? preferred, SourceEdit edit, int position)
    {
        // A field is preferred to a parameter, because it is often a child of that parameter.
        var traces = inScope
            .Where(IsTrace)
            .GroupBy(trace => (IsOther: trace.Name != preferred, IsParameter: trace is IParameterSymbol))
            .OrderBy(same => same.Key)
            .FirstOrDefault()
            ?.ToList();
        return traces switch
        {
            [var only] when AccessSlot.TypeOf(only)!.NullableAnnotation == NullableAnnotation.NotAnnotated => Read(
                only
            ),
            [var only] => $"({Read(only)} ?? {Default()})",
            _ => Default(),
        };

        string Default() => NameOfType(TraceMembers.Type, edit, position) + ".Default";

        string Read(ISymbol trace)
        {
            var isHidden =
                trace is not IParameterSymbol
                && !trace.IsStatic
                && edit.Source.Model.LookupSymbols(position, name: trace.Name) is [IParameterSymbol or ILocalSymbol];
            return (isHidden ? "this." : "") + NewNames.Escaped(trace.Name);
        }
    }

    /// <summary>The read-only fields and automatic properties beside a member. Any other may get its value later.</summary>
    public static IEnumerable<ISymbol> FieldsBeside(ISymbol member) =>
        from stored in member.ContainingType.GetMembers().OfType<IFieldSymbol>()
        let named = stored.AssociatedSymbol ?? stored
        where AccessSlot.Of(named).IsReadOnly && named.CanBeReferencedByName && (stored.IsStatic || !member.IsStatic)
        select named;

    /// <summary>Names a type of the runtime. It is imported, unless its name means something else there.</summary>
    public static string NameOfType(string name, SourceEdit edit, int position)
    {
        const string Namespace = MemoryAttributeNames.Namespace;
        if (
            edit
                .Source.Model.LookupSymbols(position, name: name)
                .Any(other => ((other as IAliasSymbol)?.Target ?? other).ToDisplayString() != $"{Namespace}.{name}")
        )
            return $"global::{Namespace}.{name}";
        edit.ImportType(position, name, Namespace);
        return name;
    }

    private static bool IsTrace(ISymbol variable) => TraceMembers.IsTrace(AccessSlot.TypeOf(variable));

    /// <summary>Joins calls. Each gets its own line if they do not fit beside <paramref name="otherLength"/> characters.</summary>
    public static string Chain(string[] calls, int otherLength, SourceEdit edit, int position)
    {
        var layout = edit.Source.Layout;
        var fitsInLine = otherLength + calls.Sum(call => call.Length) <= MaximumLineLength;
        return string.Join(fitsInLine ? "" : layout.EndOfLine + layout.IndentAt(position) + layout.Unit, calls);
    }
}
