using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using static Microsoft.CodeAnalysis.OperationKind;

namespace MemTrace.Analyzers.Holders.Building;

/// <summary>Says what the builders do with each of the compiler's kinds of operations. A kind that is in no list is not followed.</summary>
internal static class OperationKinds
{
    // csharpier-ignore
    private static readonly HashSet<OperationKind> s_followed =
    [
        // A builder has a case for each of these.
        VariableDeclarator, ExpressionStatement, Return, YieldReturn, Throw, Loop, Switch, Using, UsingDeclaration,
        LocalFunction, LocalReference, ParameterReference, FieldReference, PropertyReference, EventReference,
        InstanceReference, ArrayElementReference, ImplicitIndexerReference, InlineArrayAccess, AddressOf,
        SimpleAssignment, CompoundAssignment, CoalesceAssignment, DeconstructionAssignment, EventAssignment,
        Invocation, Conversion, Unary, Binary, Increment, Decrement, Await, Conditional, Coalesce, ConditionalAccess,
        ConditionalAccessInstance, SwitchExpression, IsPattern, ObjectCreation, TypeParameterObjectCreation,
        AnonymousObjectCreation, MemberInitializer, With, DefaultValue, ArrayCreation, CollectionExpression, Spread,
        OperationKind.Tuple, DelegateCreation, AnonymousFunction, InterpolatedString,
        InterpolatedStringHandlerCreation, Argument,

        // The case for their parent reads these.
        MethodReference, DeclarationExpression, Discard, VariableInitializer, FieldInitializer,
        PropertyInitializer, ArrayInitializer, ObjectOrCollectionInitializer, SwitchCase, CaseClause,
        SwitchExpressionArm, DeclarationPattern, RecursivePattern, PropertySubpattern, ListPattern, SlicePattern,
        NegatedPattern, BinaryPattern, Interpolation, InterpolatedStringAddition, InterpolatedStringAppendFormatted,

        // These only run their children, or have the value of their child.
        MethodBody, ConstructorBody, Block, Labeled, Lock, Try, CatchClause, VariableDeclarationGroup,
        VariableDeclaration, TranslatedQuery,
    ];

    // csharpier-ignore
    private static readonly HashSet<OperationKind> s_withoutPayload =
    [
        // Jumps, constants, tests and placeholders.
        Branch, Empty, YieldBreak, Literal, Utf8String, NameOf, TypeOf, SizeOf, OperationKind.Range,
        OperationKind.Attribute, ParameterInitializer, IsType, TupleBinary, ConstantPattern, DiscardPattern,
        TypePattern, RelationalPattern, InterpolatedStringText, InterpolatedStringAppendLiteral,
        InterpolatedStringHandlerArgumentPlaceholder, CollectionExpressionElementsPlaceholder,

        // Only Visual Basic or a control flow graph has these.
        Stop, End, RaiseEvent, ReDim, ReDimClause, OmittedArgument, Parenthesized, FlowCapture, FlowCaptureReference,
        FlowAnonymousFunction, IsNull, CaughtException, StaticLocalInitializationSemaphore,
    ];

    /// <summary>Why payload that goes into an operation gives MT5001. Null if it is followed, or if there can be none.</summary>
    public static string? WhyUnchecked(IOperation operation) =>
        operation switch
        {
            // The compiler has no kinds for '*p', 'p[i]', 'p->Length' and 'fixed'. Each passes its operand on.
            { Kind: None } when operation.IsImplicit || operation.ChildOperations.Any(IsPointer) => null,

            // In 'peer.Send(page)', the call gets the finding.
            { Parent: IDynamicInvocationOperation call } when call.Operation == operation => null,
            _ => WhyUnchecked(operation.Kind),
        };

    /// <inheritdoc cref="WhyUnchecked(IOperation)"/>
    public static string? WhyUnchecked(OperationKind kind) =>
        kind switch
        {
            _ when s_followed.Contains(kind) || s_withoutPayload.Contains(kind) => null,
            Invalid or InterpolatedStringAppendInvalid => "the code does not compile",
            DynamicInvocation or DynamicObjectCreation or DynamicMemberReference or DynamicIndexerAccess =>
                "a 'dynamic' operation gets them",
            FunctionPointerInvocation => "a function pointer gets them",
            _ => "this form of C# is not followed",
        };

    private static bool IsPointer(IOperation operand) => operand.Type is IPointerTypeSymbol;
}
