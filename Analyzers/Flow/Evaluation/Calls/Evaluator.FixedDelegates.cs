using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Delegates in private fields, properties and events that one place sets: private code under a name of its own.</summary>
internal sealed partial class Evaluator
{
    /// <summary>How members are called that change a table of delegates.</summary>
    private static readonly string[] s_changesOfTables = ["Add", "TryAdd", "AddOrUpdate", "GetOrAdd", "Clear", "Remove", "TryRemove", "Insert", "Push", "Pop", "Enqueue", "Dequeue", "TryDequeue", "TryPop"];

    /// <summary>
    /// What <c>private readonly Action&lt;Batch&gt; _done = trace.Report;</c>, a constructor's <c>_done = trace.Report;</c>, or a table of such holds; null of any other member.
    /// </summary>
    private Value? ReadFixedDelegate(Value? instance, ISymbol member, IOperation at)
    {
        if (TypeOfDelegates(member) is not { } type || !IsPrivate(member) || Frame.Depth >= MaximumDepth)
            return null;
        if (member is IFieldSymbol { IsStatic: true, IsReadOnly: true } field && ReadInitialized(field, at) is { } initialized)
            return initialized;
        if (at.Parent is IEventAssignmentOperation or ICompoundAssignmentOperation || IsUnderConstruction(instance, member) || OnlyWriteOf(member) is not var (source, write) ||
            (type.TypeKind != TypeKind.Delegate && IsTableChanged(member)) || EvaluateWritten(instance, member, source, write, at, IsMade) is not { } written ||
            !(IsDelegate(written) || S.Object<ContainerObject>(written) is { IsEmpty: not true }))
        {
            return null;
        }

        if (type.TypeKind == TypeKind.Delegate)
        {
            if (IsSetFromTheStart(member, source) || IsInvoked(at))
                return written;

            // Where other members set it, it may not have been set yet; what `_done ??= trace.Report` finds there it would put there itself.
            if (IsCoalesced(at) || _choices.Either())
                written = Value.Null;
        }

        S.Set(Variable.Of(instance, member), written);
        return written;
    }

    /// <summary>What the type initialiser puts into <c>private static readonly Action&lt;Trace, Batch&gt; s_done = …</c>, or into a table of such.</summary>
    private Value? ReadInitialized(IFieldSymbol field, IOperation at)
    {
        if (field.ContainingType.StaticConstructors.FirstOrDefault() is not { IsImplicitlyDeclared: true } constructor ||
            SyntaxOf(field, Context.CancellationToken) is not VariableDeclaratorSyntax { Initializer: { } initializer } || Context.Graphs.Of(initializer, Context.CancellationToken) is not { } body ||
            Frame.Owner.Equals(field, SymbolEqualityComparer.Default))
        {
            return null;
        }

        var caller = Frame;
        Enter(Ids.Frame(caller, at, field, () => new Frame(constructor, field, body, caller, at)), null, ImmutableArray<Value>.Empty, ImmutableArray<IArgumentOperation>.Empty, keepsLocation: true);
        return S.Get(Variable.Of(null, field));
    }

    /// <summary>The type of a member that holds delegates, and that nobody but its own type sets.</summary>
    private static ITypeSymbol? TypeOfDelegates(ISymbol member)
    {
        var type = member switch
        {
            IFieldSymbol field when field.IsReadOnly || field.DeclaredAccessibility == Accessibility.Private => field.Type,
            IPropertySymbol { IsIndexer: false, BackingField: not null } property when property.SetMethod is null or { IsInitOnly: false, DeclaredAccessibility: Accessibility.Private } => property.Type,
            IEventSymbol { DeclaredAccessibility: Accessibility.Private } changed => changed.Type,
            _ => null,
        };
        return type is not null && (type.TypeKind == TypeKind.Delegate || HoldsDelegates(type)) ? type : null;
    }

    private static bool IsInvoked(IOperation at) => at.Syntax.Parent is InvocationExpressionSyntax call && call.Expression == at.Syntax;

    private static bool IsCoalesced(IOperation at) => at.Syntax.Parent is AssignmentExpressionSyntax { RawKind: (int)SyntaxKind.CoalesceAssignmentExpression } assignment && assignment.Left == at.Syntax;

    /// <summary>The one place that sets the member to something, and the code that it stands in; null where there are several.</summary>
    private (SyntaxNode Source, SyntaxNode Write)? OnlyWriteOf(ISymbol member)
    {
        var writes = Writes.Of(member.ContainingType, member.Name, Context.CancellationToken).Where(write => write.Kind != WriteKind.Declared && !IsCleared(write)).ToList();
        var first = InitializerOf(member, Context.CancellationToken);
        if (writes.Any(write => write.Kind != WriteKind.Assigned) || writes.Count + (IsNothing(first) ? 0 : 1) != 1)
            return null;
        var only = writes.Count == 1 ? writes[0].Node : first!;
        return only.Parent?.FirstAncestorOrSelf<SyntaxNode>(IsMemberOrInitializer) is { } source ? (source, only) : null;
    }

    /// <summary><c>_done = null;</c>, <c>Applied -= trace.Report;</c></summary>
    private static bool IsCleared(Write write) =>
        write.Kind == WriteKind.Assigned && (IsNothing(write.Value) || write.Node.IsKind(SyntaxKind.SubtractAssignmentExpression));

    private static bool IsNothing(ExpressionSyntax? value) => value switch
    {
        null => true,
        PostfixUnaryExpressionSyntax suppressed => IsNothing(suppressed.Operand),
        _ => value.Kind() is SyntaxKind.NullLiteralExpression or SyntaxKind.DefaultLiteralExpression,
    };

    private bool IsTableChanged(ISymbol member) => member.ContainingType.DeclaringSyntaxReferences
        .SelectMany(reference => reference.GetSyntax(Context.CancellationToken).DescendantNodes()).OfType<IdentifierNameSyntax>().Where(name => name.Identifier.ValueText == member.Name)
        .Select(name => name.Parent is MemberAccessExpressionSyntax { Expression: ThisExpressionSyntax } own ? own : (ExpressionSyntax)name)
        .Any(name => name.Parent switch
        {
            ElementAccessExpressionSyntax element => Writes.IsTarget(element),
            MemberAccessExpressionSyntax access => access.Expression == name && s_changesOfTables.Contains(access.Name.Identifier.ValueText),
            ArgumentSyntax => true,
            _ => false,
        });

    private static bool IsMemberOrInitializer(SyntaxNode node) =>
        node is BaseMethodDeclarationSyntax or AccessorDeclarationSyntax or AnonymousFunctionExpressionSyntax or LocalFunctionStatementSyntax or ArrowExpressionClauseSyntax { Parent: BasePropertyDeclarationSyntax } ||
        node is EqualsValueClauseSyntax { Parent: PropertyDeclarationSyntax or VariableDeclaratorSyntax { Parent.Parent: BaseFieldDeclarationSyntax } };

    /// <summary>It is set while the object, or the type, is made, and never cleared.</summary>
    private bool IsSetFromTheStart(ISymbol member, SyntaxNode source) =>
        source is EqualsValueClauseSyntax or ConstructorDeclarationSyntax && !Writes.Of(member.ContainingType, member.Name, Context.CancellationToken).Any(IsCleared);

    /// <summary>What a place in other code sets the member to, as if that ran here; null where it is not plain to see.</summary>
    private Value? EvaluateWritten(Value? instance, ISymbol member, SyntaxNode source, SyntaxNode write, IOperation at, System.Func<IOperation, bool> mayRun)
    {
        if (Context.Graphs.Of(source, Context.CancellationToken) is not { } body)
            return null;
        var place = source is EqualsValueClauseSyntax ? source : write;
        var block = body.Graph.Blocks.FirstOrDefault(b => b.Operations.Any(operation => WrittenBy(operation, place) is not null));
        if (block is null || WrittenBy(block.Operations.Last(operation => WrittenBy(operation, place) is not null), place) is not { } value)
            return null;
        var caller = Frame;
        var owner = Context.Graphs.ModelOf(source.SyntaxTree).GetEnclosingSymbol(write.SpanStart, Context.CancellationToken);
        var frame = Ids.Frame(caller, at, owner ?? caller.Owner, () => new Frame(owner as IMethodSymbol, owner ?? caller.Owner, body, caller, at) { RanEarlier = true });
        (frame.Block, frame.CallerBlock) = (block.Ordinal, caller.Block);
        Frame = frame;
        if (instance is not null && !instance.Equals(Value.This))
            S.Set(new Variable(frame, "this"), instance);
        foreach (var step in StepsOf(body.Graph, place).Where(step => !IsPlaceOf(member, step)))
            Evaluate(step);
        var written = mayRun(value) ? Evaluate(value) : Value.Null;
        Frame = caller;
        foreach (var own in S.Variables.Keys.Where(variable => ReferenceEquals(variable.Owner, frame)).ToArray())
            S.Remove(own);
        return S.IsDead ? null : written;
    }

    /// <summary>What goes before the assignment itself, <c>_by = new() { ["all"] = trace.Report }</c>; nothing where it depends on conditions.</summary>
    private static IEnumerable<IOperation> StepsOf(ControlFlowGraph graph, SyntaxNode place) =>
        graph.Blocks.Any(block => block.ConditionKind != ControlFlowConditionKind.None && block.BranchValue is { } condition && place.Span.Contains(condition.Syntax.Span))
            ? []
            : graph.Blocks.SelectMany(block => block.Operations).Where(step => place.Span.Contains(step.Syntax.Span) && WrittenBy(step, place) is null);

    /// <summary>The member waits for its new value, and is not read.</summary>
    private static bool IsPlaceOf(ISymbol member, IOperation step) =>
        step is IFlowCaptureOperation { Value: IMemberReferenceOperation target } && SymbolEqualityComparer.Default.Equals(target.Member.OriginalDefinition, member.OriginalDefinition);

    /// <summary>What the operation sets where the source has this assignment or initialiser.</summary>
    private static IOperation? WrittenBy(IOperation operation, SyntaxNode place) => operation switch
    {
        IExpressionStatementOperation statement => WrittenBy(statement.Operation, place),
        IAssignmentOperation assignment when assignment.Syntax == place => assignment.Value,
        IEventAssignmentOperation subscription when subscription.Syntax == place => subscription.HandlerValue,
        _ => null,
    };

    /// <summary>Code that only makes a delegate or a collection, and asks nobody.</summary>
    private static bool IsMade(IOperation value) => value switch
    {
        IConversionOperation conversion => IsMade(conversion.Operand),
        IDelegateCreationOperation or IObjectCreationOperation or IArrayCreationOperation or ICollectionExpressionOperation or IFlowCaptureReferenceOperation => true,
        _ => false,
    };
}
