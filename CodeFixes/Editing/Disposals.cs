using MemTrace.Analyzers;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.CodeFixes.Checking;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.CodeFixes.Editing;

/// <summary>Reads what the disposals of a class do, with the members of the class that they call.</summary>
internal sealed class Disposals(AnalyzedDocument source, INamedTypeSymbol type)
{
    private List<IOperation> Steps => field ??= StepsOf(DisposeMethod.Of(type));

    /// <summary>Why the object may be used again after <c>Dispose</c>, as a clause. Null if nothing shows that.</summary>
    public string? SignOfReuse =>
        Steps.Find(step => CountsDown(step) || GivesObjectAway(step)) is { Syntax: var code }
            ? $"a '{type.Name}' may live on after 'Dispose', as '{OneLine.Of(CallAround(code) ?? code)}' suggests"
            : null;

    /// <summary>Why no count may end in <c>Dispose</c>, or null.</summary>
    public string? Obstacle => SignOfReuse is { } sign ? $"{sign}. Count its bytes by hand." : null;

    /// <summary>Whether a disposal waits for other work, such as a consumer.</summary>
    public bool IsWaiting =>
        Steps.Exists(step =>
            step is IAwaitOperation
            || (
                step is IInvocationOperation { TargetMethod: var method }
                && method.IsLibrary()
                && method.HasTag("waits")
            )
        );

    /// <summary>Whether some code uses a field, itself or through other members of the class.</summary>
    public bool Reaches(SyntaxNode code, ISymbol field, Func<IOperation, bool> isHarmless)
    {
        var own = StepsIn(code).ToList();
        return own.Concat(StepsOf(own.SelectMany(CalleesOf)))
            .Any(step => SymbolFacts.Same((step as IMemberReferenceOperation)?.Member, field) && !isHarmless(step));
    }

    /// <summary><c>if (_isDisposed) return;</c> leaves only after an earlier disposal has run to its end, or in a finalizer.</summary>
    public bool IsGuard(ReturnStatementSyntax exit)
    {
        if ((exit.Parent as BlockSyntax ?? (SyntaxNode)exit).Parent is not IfStatementSyntax test)
            return false;
        var reads = StepsIn(test.Condition)
            .Select(VariableOf)
            .OfType<ISymbol>()
            .Where(read => read is not IFieldSymbol { IsConst: true })
            .ToList();
        return reads is [_, ..] && reads.TrueForAll(read => read is IParameterSymbol || IsWrittenOnlyHere(read));
    }

    /// <summary>The call that has the code as an argument, with its receiver also after <c>?.</c>.</summary>
    private static SyntaxNode? CallAround(SyntaxNode code) =>
        code.FirstAncestorOrSelf<ArgumentListSyntax>()?.Parent is { } call
            ? call.Ancestors().TakeWhile(outer => outer is ConditionalAccessExpressionSyntax).LastOrDefault() ?? call
            : null;

    private static ISymbol? VariableOf(IOperation step) =>
        step switch
        {
            IMemberReferenceOperation use => use.Member,
            IParameterReferenceOperation use => use.Parameter,
            ILocalReferenceOperation use => use.Local,
            _ => null,
        };

    private static bool IsOwnField(IOperation? use) =>
        use is IMemberReferenceOperation { Instance: IInstanceReferenceOperation };

    /// <summary>A count of references.</summary>
    private static bool CountsDown(IOperation step) =>
        step switch
        {
            IIncrementOrDecrementOperation { Kind: OperationKind.Decrement } decrement => IsOwnField(decrement.Target),
            ICompoundAssignmentOperation
            {
                OperatorKind: BinaryOperatorKind.Subtract,
                Value.ConstantValue.HasValue: true
            } decrement => IsOwnField(decrement.Target),
            IInvocationOperation { TargetMethod.Name: nameof(Interlocked.Decrement), Arguments: [var number] } =>
                IsOwnField(number.Value),
            _ => false,
        };

    /// <summary>A pool takes the object back. Of .NET, only a collection that inserts it can be one.</summary>
    private static bool GivesObjectAway(IOperation step) =>
        step
            is IInstanceReferenceOperation
            {
                ReferenceKind: InstanceReferenceKind.ContainingTypeInstance,
                IsImplicit: false
            }
        && (step.Parent is IConversionOperation conversion ? conversion.Parent : step.Parent) switch
        {
            IArgumentOperation { Parent: IInvocationOperation { TargetMethod: var method } } => !method.IsLibrary()
                || method.ContainingType.TypeKind == TypeKind.Delegate
                || method.Operation() is { Inserts: true }
                || method.ContainingType.Name == nameof(Interlocked),
            IAssignmentOperation => true,
            _ => false,
        };

    private bool IsWrittenOnlyHere(ISymbol flag)
    {
        var writes = Declarations
            .Of(type)
            .SelectMany(part => part.Members)
            .Where(member => member is not ConstructorDeclarationSyntax)
            .SelectMany(member => member.DescendantNodes().OfType<IdentifierNameSyntax>())
            .Where(name => name.Identifier.ValueText == flag.Name && Expressions.IsWritten(name))
            .ToList();
        return writes is [_, ..]
            && writes.TrueForAll(write => Bodies.Member(write) is MethodDeclarationSyntax method && IsDisposal(method));
    }

    private bool IsDisposal(MethodDeclarationSyntax method) =>
        source.Beside(method.SyntaxTree)?.Model.GetDeclaredSymbol(method)?.IsDisposal() == true;

    private List<IOperation> StepsOf(IEnumerable<ISymbol> members) =>
        [
            .. Graphs
                .Closure(members.SelectMany(CodeOf), code => StepsIn(code).SelectMany(CalleesOf).SelectMany(CodeOf))
                .SelectMany(StepsIn),
        ];

    private static IEnumerable<SyntaxNode> CodeOf(ISymbol member) =>
        member.DeclaringSyntaxReferences.Select(reference => reference.GetSyntax());

    private static IEnumerable<ISymbol> CalleesOf(IOperation step) =>
        step switch
        {
            IInvocationOperation { Instance: IInstanceReferenceOperation } call => [call.TargetMethod],
            IMethodReferenceOperation { Instance: IInstanceReferenceOperation } use => [use.Method],
            IPropertyReferenceOperation { Instance: IInstanceReferenceOperation, Property: var property } => new[]
            {
                property.GetMethod,
                property.SetMethod,
            }.OfType<ISymbol>(),
            _ => [],
        };

    private IEnumerable<IOperation> StepsIn(SyntaxNode code) =>
        source.Beside(code.SyntaxTree)?.Model.GetOperation(code).DescendantsAndSelf() ?? [];
}
