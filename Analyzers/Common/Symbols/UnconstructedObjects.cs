using MemTrace.Analyzers.Paths.Models;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Common;

/// <summary>Finds the classes whose objects can come to be without a constructor. Those have no registration, and fields that nobody has counted.</summary>
/// <param name="projects">The projects whose code may create such an object.</param>
/// <param name="cancellation">Cancels the search.</param>
internal sealed class UnconstructedObjects(IEnumerable<Compilation> projects, CancellationToken cancellation)
{
    /// <summary>Finds a word in a file. An analysis that is reused after edits has its own view of the code.</summary>
    public Func<SyntaxTree, string, IEnumerable<SyntaxToken>> TokensOf { get; init; } = Mentions.TokensOf;

    /// <summary>Binds the code around such a word.</summary>
    public Func<Compilation, SyntaxNode, SemanticModel> ModelOf { get; init; } =
        (project, code) => project.GetSemanticModel(code.SyntaxTree);

    private List<ITypeSymbol> Cloned => field ??= [.. TypesMadeBy(nameof(MemberwiseClone))];

    private List<ITypeSymbol> Uninitialized => field ??= [.. TypesMadeBy("GetUninitializedObject")];

    /// <summary>How an object of the type does, to follow "its class". Null if no way is in sight.</summary>
    public string? CauseFor(INamedTypeSymbol type) =>
        IsDeserialized(type) ? "may be deserialized without a constructor"
        : Cloned.Exists(made => MayBeOneObject(made, type)) ? "is cloned without a constructor"
        : Uninitialized.Exists(made => Derives(made, type)) ? "is created without a constructor"
        : null;

    private static bool IsDeserialized(INamedTypeSymbol type) =>
        type.IsSerializable
        || type.GetAttributes()
            .Any(attribute => ModelTable.Shipped.HasTag(ModelTag.Restores, attribute.AttributeClass?.Name ?? "", "*"));

    /// <summary>A base class that clones itself clones its subclasses too.</summary>
    private static bool MayBeOneObject(ITypeSymbol one, ITypeSymbol other) =>
        Derives(one, other) || Derives(other, one);

    /// <summary>Two projects may have symbols of their own for one class.</summary>
    private static bool Derives(ITypeSymbol type, ITypeSymbol from) =>
        type.SelfAndBases()
            .Any(part =>
                part.Name == from.Name
                && part.OriginalDefinition.ToDisplayString() == from.OriginalDefinition.ToDisplayString()
            );

    /// <summary>The receivers of the calls of a .NET method, or the types that they name with <c>typeof</c> or <c>GetType()</c>.</summary>
    private IEnumerable<ITypeSymbol> TypesMadeBy(string method) =>
        from project in projects
        from file in project.SyntaxTrees
        from word in TokensOf(file, method)
        let call = word.Parent?.FirstAncestorOrSelf<InvocationExpressionSyntax>()
        where call is not null
        let made = TypeMadeBy(ModelOf(project, call).GetOperation(call, cancellation), method)
        where made is not null
        select made;

    private static ITypeSymbol? TypeMadeBy(IOperation? code, string method) =>
        code is not IInvocationOperation call || call.TargetMethod.Name != method || !call.TargetMethod.IsLibrary()
            ? null
            : call.Arguments switch
            {
                [{ Value: ITypeOfOperation named }] => named.TypeOperand,
                [{ Value: IInvocationOperation { TargetMethod.Name: nameof(GetType) } own }] => ReceiverOf(own),
                _ => ReceiverOf(call),
            };

    /// <summary>The type of <c>base</c> is the base class, but the object is the caller's own.</summary>
    private static ITypeSymbol? ReceiverOf(IInvocationOperation call) =>
        call.Instance is IInstanceReferenceOperation
            ? call.SemanticModel?.GetEnclosingSymbol(call.Syntax.SpanStart)?.ContainingType
            : call.Instance?.Type;
}
