using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Holders.Projects;

/// <summary>Keeps the baseline entry for <c>_a</c> from accepting <c>_b</c> in <c>Queue&lt;byte[]&gt; _a, _b;</c>.</summary>
/// <remarks>
/// Roslyn applies a <c>SuppressMessage</c> for one field to its whole declaration. It applies none to a diagnostic with the compiler's tag,
/// while a <c>#pragma</c> and a severity still work.
/// </remarks>
internal static class SiblingFields
{
    public static Diagnostic Separate(Diagnostic diagnostic, Compilation owner) =>
        IsCoveredOnlyBySibling(diagnostic, owner)
            ? ProjectDiagnostics.Copy(
                diagnostic,
                diagnostic.Location,
                tags: diagnostic.Descriptor.CustomTags.Append(WellKnownDiagnosticTags.Compiler)
            )
            : diagnostic;

    private static bool IsCoveredOnlyBySibling(Diagnostic diagnostic, Compilation owner)
    {
        var (file, span) = (diagnostic.Location.SourceTree, diagnostic.Location.SourceSpan);
        var variable = file?.GetRoot().FindToken(span.Start).Parent as VariableDeclaratorSyntax;
        if (
            variable?.Parent?.Parent
                is not FieldDeclarationSyntax
                {
                    Declaration.Variables: [_, _, ..] all,
                    Parent: TypeDeclarationSyntax type
                }
            || !owner.ContainsSyntaxTree(file!)
        )
            return false;

        var model = CompilationCache.ModelOf(owner, file!);
        var targets = ProjectDiagnostics
            .GlobalSuppressions(owner)
            .Where(entry => IsForRule(entry.CheckId))
            .ToLookup(entry => entry.Member);
        var hasAttribute = model
            .GetDeclaredSymbol(variable)!
            .GetAttributes()
            .Any(attribute =>
                attribute.ConstructorArguments is [_, var id] && IsForRule(ProjectDiagnostics.TextOf(id))
            );
        return all.Any(HasEntry)
            && !HasEntry(variable)
            && !hasAttribute
            && ProjectDiagnostics
                .SuppressedInSource(diagnostic.Descriptor, [type.Identifier.GetLocation()], owner)
                .Count == 0;

        bool IsForRule(string checkId) => checkId.Split(':')[0] == diagnostic.Id;

        bool HasEntry(VariableDeclaratorSyntax field) =>
            targets.Contains(model.GetDeclaredSymbol(field)!.GetDocumentationCommentId()!);
    }
}
