using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Paths.Lowering;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Project = MemTrace.Analyzers.Paths.Lowering.Project;

namespace MemTrace.CodeFixes.Contracts;

/// <summary>Gives the fixes the <see cref="Refunds"/> of a project, which release a number without an attribute. Thread-safe.</summary>
internal sealed class UnannotatedRefunds(Compilation compilation, MemoryContracts contracts)
{
    private readonly Refunds _refunds = new(
        new LoweringContext(new Project(compilation, contracts), InferredContracts.None, CancellationToken.None)
    );

    /// <summary>The parameters of a type that would be refunds once an edit has annotated its charge.</summary>
    public static List<IParameterSymbol> After(
        SourceEdit edit,
        INamedTypeSymbol budget,
        CancellationToken cancellationToken
    )
    {
        var (source, file) = (edit.Source, edit.Source.Root.SyntaxTree);
        var edited = source.Model.Compilation.ReplaceSyntaxTree(
            file,
            file.WithChangedText(source.Text.WithChanges(edit.Changes))
        );
        var analysis = SharedAnalysis.Of(edited, source.Host.OptionsOf(source.Document.Project));
        if (analysis.Contracts(cancellationToken) is not { } annotated)
            return [];

        var refunds = new UnannotatedRefunds(edited, annotated);
        var found = annotated
            .Members.Select(member => member.ContainingType)
            .Distinct<INamedTypeSymbol>(SymbolEqualityComparer.Default)
            .Where(type => type?.ToDisplayString() == budget.ToDisplayString())
            .SelectMany(refunds._refunds.ParametersIn)
            .Select(IdOf)
            .ToList();
        return
        [
            .. budget
                .GetMembers()
                .OfType<IMethodSymbol>()
                .SelectMany(method => method.Parameters)
                .Where(parameter => found.Contains(IdOf(parameter))),
        ];

        static (string?, int) IdOf(IParameterSymbol parameter) =>
            (parameter.ContainingSymbol.GetDocumentationCommentId(), parameter.Ordinal);
    }

    public bool Contains(IParameterSymbol parameter)
    {
        lock (_refunds)
            return NumericTypes.IsNumeric(parameter.Type) && _refunds.IsSubtracted(parameter);
    }

    /// <summary>The contract of a parameter, with the release that its method implies.</summary>
    public MemoryMarks ContractOf(IParameterSymbol parameter) =>
        Contains(parameter)
            ? MemoryMarks.None with
            {
                Releases = true,
            }
            : contracts.For(parameter.ContainingSymbol).Parameter(parameter.Ordinal);
}
