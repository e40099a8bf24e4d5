using MemTrace.Analyzers;
using MemTrace.Analyzers.Common;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Counting;

/// <summary>A number that follows the bytes of a field, and lacks only its attribute. A second count beside it would be redundant.</summary>
internal static class UnannotatedCounter
{
    /// <summary>The cause for a refusal to count or watch the field, or null.</summary>
    public static string? Obstacle(Fault fault, ISymbol store)
    {
        var changes = fault.ChangesOf(store).ToList();
        var number = store
            .ContainingType.GetMembers()
            .Where(member => member is IFieldSymbol or IPropertySymbol && NumericTypes.IsNumeric(member.HeldType()))
            .FirstOrDefault(member => !Accounts.IsCounter(fault, member) && Follows(fault, member, changes));
        return number is null
            ? null
            : $"'{number.Name}' seems to count the bytes of '{store.Name}' already. Give it [CountsMemory], or add this line to the annotation file: CountsMemory ; {number.ContainingType.ToDisplayString()}.{number.Name}";
    }

    /// <summary>A statistic only grows. A number that follows the field is also written where elements leave.</summary>
    private static bool Follows(Fault fault, ISymbol number, List<CollectionChange> changes)
    {
        var writes = Substitution.UsesOf(fault, number).Where(Assignments.MayBeWritten).ToList();
        var insertions = changes.FindAll(change => change.Inserts);
        var removals = changes.FindAll(change => change is { Removes: true, Inserts: false });
        return insertions.Exists(insertion => writes.Exists(write => AddsSize(fault, write, insertion)))
            && (removals is [] || removals.Exists(removal => writes.Exists(write => Lowers(write, removal))));

        bool Lowers(ExpressionSyntax write, CollectionChange removal) =>
            Bodies.Member(write) == Bodies.Member(removal.Node)
            && !insertions.Exists(insertion => AddsSize(fault, write, insertion));
    }

    private static bool AddsSize(Fault fault, ExpressionSyntax write, CollectionChange insertion) =>
        Bodies.Around(write) == Bodies.Around(insertion.Node)
        && NumberUpdate.At(write) is { Adds: true, Amount: { } amount }
        && ElementSize.From(fault, insertion, amount) is not null
        && ReadsLength(fault, amount);

    /// <summary>Whether an amount measures a buffer or a string: itself, through locals, or in the members that it calls.</summary>
    private static bool ReadsLength(Fault fault, ExpressionSyntax amount)
    {
        return Graphs
            .Closure<SyntaxNode>([amount], code => PartsOf(code).SelectMany(DefinitionsOf))
            .SelectMany(PartsOf)
            .OfType<MemberAccessExpressionSyntax>()
            .Any(read =>
                BufferTypes.HasSizeAsLength(ModelOf(read)?.GetTypeInfo(read.Expression, fault.CancellationToken).Type)
            );

        static IEnumerable<ExpressionSyntax> PartsOf(SyntaxNode code) =>
            code.DescendantNodesAndSelf().OfType<ExpressionSyntax>();

        SemanticModel? ModelOf(SyntaxNode code) => fault.Source.Beside(code.SyntaxTree)?.Model;

        IEnumerable<SyntaxNode> DefinitionsOf(ExpressionSyntax use) =>
            ModelOf(use) is { } model
            && model.GetSymbolInfo(use, fault.CancellationToken).Symbol
                is (ILocalSymbol or IMethodSymbol or IPropertySymbol)
                    and var symbol
            && NumericTypes.IsNumeric(model.GetTypeInfo(use, fault.CancellationToken).Type)
                ? symbol.DeclaringSyntaxReferences.Select(reference => reference.GetSyntax(fault.CancellationToken))
                : [];
    }
}
