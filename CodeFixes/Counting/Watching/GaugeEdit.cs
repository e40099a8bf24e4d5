using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Holders.States;
using MemTrace.CodeFixes.Checking;
using MemTrace.CodeFixes.Copies;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;

namespace MemTrace.CodeFixes.Counting;

/// <summary>Passes a counter that the user has declared to <c>MemoryTrace.Gauge</c>, in each constructor of its class.</summary>
internal static class GaugeEdit
{
    /// <summary>Returns an edit with a flaw if the counter cannot have a gauge.</summary>
    /// <param name="source">The file that declares the counter.</param>
    /// <param name="declaration">The declaration of the counter.</param>
    /// <param name="storage">The name of the field whose bytes it counts. That names the node, if it is beside the counter.</param>
    public static SourceEdit Of(AnalyzedDocument source, SyntaxNode declaration, string storage)
    {
        var edit = new SourceEdit(source);
        var counter = source.Model.GetDeclaredSymbol(declaration)!;
        if (counter is IPropertySymbol property && WatchEdit.HasGetterCode(property))
            return WatchEdit.Refuse(edit, "a timer would run the code of its getter.");

        var named = counter.ContainingType.GetMembers(storage).FirstOrDefault(one => one.IsStatic == counter.IsStatic);
        var registration = new Registration(named ?? counter, TraceMembers.Gauge, (owner, file) =>
            Read(counter, owner, file)
        );
        if ((WatchLimits.Of(counter, source.Unconstructed) ?? registration.ObstacleIn(edit)) is { } obstacle)
            return WatchEdit.Refuse(edit, obstacle + ".");
        return WatchEdit.AddToConstructors(registration, edit, declaration);
    }

    /// <summary>A timer reads the counter without its lock, and a plain read of a <c>long</c> can be torn.</summary>
    private static string Read(ISymbol counter, string owner, SourceEdit file)
    {
        var (name, type) = (owner + NewNames.Escaped(counter.Name), counter.HeldType().SpecialType);
        if (counter is not IFieldSymbol { IsReadOnly: false } || type != SpecialType.System_Int64)
            return type is SpecialType.System_Int32 or SpecialType.System_Int64 ? name : $"(long){name}";

        var model = file.Source.Model;
        var part = counter.ContainingType.Locations.First(place => place.SourceTree == model.SyntaxTree);
        var interlocked = model.Compilation.GetTypeByMetadataName(typeof(Interlocked).FullName)!;
        return $"{interlocked.ToMinimalDisplayString(model, part.SourceSpan.Start)}.Read(ref {name})";
    }
}
