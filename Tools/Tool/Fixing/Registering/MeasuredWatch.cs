using MemTrace.Analyzers;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Rules;
using MemTrace.Analyzers.Rules.Holding;
using MemTrace.CodeFixes;
using MemTrace.CodeFixes.Checking;
using MemTrace.CodeFixes.Counting;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Fixing.Registering;

/// <summary>Asks the fix "Watch this field" about a field that may have no warning, so that the same refusals hold.</summary>
internal static class MeasuredWatch
{
    /// <param name="source">The file that declares the field.</param>
    /// <param name="declaration">The declaration.</param>
    /// <param name="holder">The field as a holder of cached bytes, or null if it is none.</param>
    public static SourceEdit EditFor(AnalyzedDocument source, SyntaxNode declaration, Holder? holder)
    {
        var field = source.Model.GetDeclaredSymbol(declaration)!;

        // Without a flow, only the type shows what a watch would miss. MT1011 judges by type too, but lists no delegates.
        if (holder is null && AccessSlot.TypeOf(field) is { } type && HoldsOnlyCode(type))
            return WatchEdit.Refuse(new(source), $"{WalkStops.Reason}. Count these bytes by hand.");
        var (rule, properties) = holder is null
            ? (Descriptors.MT1011UncountedCollection, HolderDiagnostic.PropertiesOf(HolderKind.Field, field))
            : (Descriptors.MT1010UncountedHolder, HolderDiagnostic.PropertiesOf(holder, holder.Stores[0]));
        var warning = Diagnostic.Create(rule, field.Locations[0], properties);
        return HolderWatch.EditFor(Fault.TryCreate(source, warning, default)!)!;
    }

    /// <summary>It is a delegate or a task, or a collection whose values are.</summary>
    private static bool HoldsOnlyCode(ITypeSymbol type) =>
        Graphs
            .Closure([type], outer => ValueShape.ArgumentsOf(outer).TakeLast(1))
            .Exists(part =>
                part.TypeKind == TypeKind.Delegate || part.ToDisplayString().TrimEnd('?') == typeof(Task).FullName
            );
}
