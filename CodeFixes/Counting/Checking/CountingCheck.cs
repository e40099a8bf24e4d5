using MemTrace.CodeFixes.Checking;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Counting;

/// <summary>
/// A fix for a holder or a counter only counts: apart from that, the new code must do what the old did, in the same order.
/// This compares the two texts, and knows nothing of how the edit was made.
/// </summary>
/// <remarks>It compares which effects can follow each other. It does not compare conditions, or the values that a function returns.</remarks>
internal static class CountingCheck
{
    /// <summary>What an edit does beside counting, as the cause for a refusal. Null if it only counts.</summary>
    public static async Task<string?> ObjectionAsync(SourceEdit edit, CancellationToken cancellationToken)
    {
        var files = edit.Others.Prepend(edit).Where(file => !file.Changes.IsEmpty).ToList();
        var solution = SourceEdit.Apply(edit.Source.Document.Project.Solution, files);
        foreach (var file in files)
        {
            var edited = await file.Source.EditedAsync(solution, cancellationToken).ConfigureAwait(false);
            if (Difference(file.Source, edited, cancellationToken) is { } difference)
                return $"it would do more than count: {difference}. Count the bytes by hand.";
        }

        return null;
    }

    /// <summary>The first difference between two versions of a file, apart from counting. Null if there is none.</summary>
    public static string? Difference(
        AnalyzedDocument before,
        AnalyzedDocument after,
        CancellationToken cancellationToken
    )
    {
        if (HeadsOfTypes(after).Except(HeadsOfTypes(before)).FirstOrDefault() is { } head)
            return $"it would change a type to '{head}'";

        var old = new EffectGraph(ChangedBodies(before, after), new(before, after, cancellationToken));
        var edited = new EffectGraph(ChangedBodies(after, before), new(after, before, cancellationToken));
        return old.FirstDifference(edited) switch
        {
            (_, { } added) => $"'{added.Written}' would be new, or run at another time",
            ({ } lost, _) => $"'{lost.Written}' would be lost, or run at another time",
            _ => null,
        };
    }

    /// <summary>A new interface or parameter changes what other code does with an object, as a container does with a disposable one.</summary>
    private static IEnumerable<string> HeadsOfTypes(AnalyzedDocument file) =>
        file
            .Root.DescendantNodes()
            .OfType<TypeDeclarationSyntax>()
            .Select(type => $"{type.Identifier}{type.ParameterList} {type.BaseList}".TrimEnd());

    private static IEnumerable<SyntaxNode> ChangedBodies(AnalyzedDocument file, AnalyzedDocument other)
    {
        var known = new HashSet<(string?, string)>(BodiesIn(other).Select(body => KeyOf(other, body)));
        return BodiesIn(file).Where(body => !known.Contains(KeyOf(file, body)));

        static (string?, string) KeyOf(AnalyzedDocument file, SyntaxNode body) =>
            (
                ObservableEffects.MemberOf(file, body),
                body == file.Root ? string.Concat(body.ChildNodes().OfType<GlobalStatementSyntax>()) : $"{body}"
            );
    }

    /// <summary>The code that has a control flow graph of its own, apart from lambdas and local functions.</summary>
    private static IEnumerable<SyntaxNode> BodiesIn(AnalyzedDocument file) =>
        file
            .Root.DescendantNodes(node => !IsBody(node) && node is not (GlobalStatementSyntax or ParameterSyntax))
            .Where(IsBody)
            .Concat(file.Root.ChildNodes().OfType<GlobalStatementSyntax>().Take(1).Select(_ => file.Root));

    private static bool IsBody(SyntaxNode node) =>
        node
            is BaseMethodDeclarationSyntax
                or AccessorDeclarationSyntax
                or ArrowExpressionClauseSyntax
                or EqualsValueClauseSyntax;
}
