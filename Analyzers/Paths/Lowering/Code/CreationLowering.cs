using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Models;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Paths.Lowering;

/// <summary>Lowers the expressions that create objects, collections and delegates.</summary>
internal sealed class CreationLowering(BodyBuilder code)
{
    /// <summary>Null if the operation creates nothing.</summary>
    public int? Lower(IOperation operation) =>
        operation switch
        {
            IObjectCreationOperation { Constructor: { } constructor } creation => Initialize(
                code.Calls.Creation(constructor, creation.Arguments),
                creation.Initializer?.Initializers
            ),
            ITypeParameterObjectCreationOperation creation => Initialize(
                code.Unsupported("'new' of a type parameter", [], creation.Type),
                creation.Initializer?.Initializers
            ),
            IAnonymousObjectCreationOperation creation => Initialize(New(creation), creation.Initializers),
            IWithOperation with => Initialize(
                code.Emit(
                    OpCode.Clone,
                    [code.Value(with.Operand)],
                    ReplacesBytes(with) ? CloneKind.WithOtherBytes : CloneKind.With
                ),
                with.Initializer.Initializers
            ),
            IMemberInitializerOperation member => Initialize(
                code.Value(member.InitializedMember),
                member.Initializer.Initializers
            ),
            ITupleOperation tuple => Tuple(tuple),
            IArrayCreationOperation { DimensionSizes: [_], Initializer: { } initializer } => List(
                initializer.ElementValues,
                operation.Type
            ),
            IArrayCreationOperation { DimensionSizes: [var length] } => code.Emit(
                OpCode.NewArray,
                [code.Value(length)],
                type: code.TypeOf(operation.Type)
            ),
            ICollectionExpressionOperation { Type: { } type } collection when IsSystem(type) => List(
                collection.Elements,
                type,
                CollectionArguments.StartOf(collection)
            ),
            IDelegateCreationOperation
            {
                Target: IMethodReferenceOperation reference,
                Type: INamedTypeSymbol { DelegateInvokeMethod: { } invoke }
            } => MethodGroup(reference, invoke),
            IDelegateCreationOperation { Target: not IAnonymousFunctionOperation and var inner } => code.Unsupported(
                "wrapping a delegate",
                [code.Value(inner)],
                operation.Type
            ),
            IDelegateCreationOperation creation => code.Value(creation.Target),
            IAnonymousFunctionOperation lambda => code.Emit(
                OpCode.Closure,
                code.Environment(lambda.Symbol),
                code.Member.Function(lambda.Symbol)!.Callee
            ),
            _ => null,
        };

    private bool EnumeratesCopies(ITypeSymbol? sequence)
    {
        var (start, current) = TypeShapes.EnumerationOf(sequence);
        return (code.Context.Contracts.For(start).Tracks ?? code.Context.Contracts.For(current).Tracks) is not null;
    }

    private int New(IOperation creation) => code.Emit(OpCode.New, [], type: code.TypeOf(creation.Type));

    private int Initialize(int target, IEnumerable<IOperation>? initializers)
    {
        foreach (var initializer in initializers ?? [])
            code.Expressions.WithReceiver(target, () => code.Value(initializer));
        return target;
    }

    private int Tuple(ITupleOperation tuple)
    {
        var (elements, result) = (tuple.Elements.Select(code.Expressions.Copied).ToList(), New(tuple));
        for (var i = 0; i < elements.Count; i++)
            code.Store(
                result,
                new($"Item{i + 1}", code.TypeOf(tuple.Elements[i].Type)) { Kind = FieldKind.ReadOnly },
                elements[i]
            );
        return result;
    }

    private int List(IReadOnlyList<IOperation> written, ITypeSymbol? type, IOperation? start = null)
    {
        var elements = start is null ? written : [start, .. written];
        int[] first = [.. elements.TakeWhile(element => SequenceIn(element) is null).Select(code.Expressions.Copied)];
        var list = code.Emit(OpCode.NewList, first, type: code.TypeOf(type));
        var spreads = new List<int>();
        foreach (var element in elements.Skip(first.Length))
        {
            if (SequenceIn(element) is not { } sequence)
                code.Do(OpCode.Append, [list, code.Expressions.Copied(element)]);
            else if (EnumeratesCopies(sequence.WithoutConversions().Type))
                code.Do(
                    OpCode.Append,
                    [list, code.Unsupported("spreading a custom enumerator", [code.Value(sequence)])]
                );
            else
            {
                spreads.Add(code.Expressions.Used(sequence));
                code.Emit(OpCode.Call, [list, spreads[spreads.Count - 1]], ModelTable.Shipped["addRange"]);
            }
        }

        if (
            spreads.Count > 0
            && code.Context.Contracts.HasLenders
            && TypeShapes.ElementOf(type!)?.SpecialType == SpecialType.System_Byte
        )
            return code.Emit(
                OpCode.CopyPayload,
                [list, .. spreads],
                ContractLowering.Loaned(code, "", type!, Loan.Payload)
            );
        return code.TypeOf(type)?.Has(TypeTraits.Set) == true
            ? code.Emit(OpCode.Call, [list], ModelTable.Shipped["distinct"])
            : list;

        IOperation? SequenceIn(IOperation element) => element == start ? start : (element as ISpreadOperation)?.Operand;
    }

    /// <summary>Lowers <c>trace.Report</c> as <c>copy => trace.Report(copy)</c>.</summary>
    private int MethodGroup(IMethodReferenceOperation reference, IMethodSymbol invoke)
    {
        var (method, site) = (reference.Method, SourceSite.Of(reference.Syntax));
        if (code.Member.Function(method) is { } local && local.Contract == MemberContract.None)
            return code.Emit(OpCode.Closure, code.Environment(method), local.Callee);
        var callee = new InlineCallee(method.Name, () =>
        {
            var thunk = new BodyBuilder(code.Member, invoke) { Site = site };
            var first = reference.Instance is null || method.IsNested() ? 1 : 0;
            var call = new CallSite(
                method.ReducedFrom is null ? method : method.GetConstructedReducedFrom()!,
                [.. Enumerable.Range(first, invoke.Parameters.Length + 1 - first)]
            )
            {
                Instance = reference.Instance,
            };
            return thunk.Build(method.Name, FunctionKind.Member, thunk.Calls.Call(call));
        });
        code.Member.Nested.Add(new(invoke, callee, code.Context.Contracts.For(invoke), site, 0));
        return code.Emit(
            OpCode.Closure,
            [reference.Instance is { } receiver ? code.Value(receiver) : code.Null()],
            callee
        );
    }

    private static bool ReplacesBytes(IWithOperation with) =>
        with.Initializer.Initializers.Any(set =>
            set.Type is { SpecialType: not SpecialType.System_String } type && BufferTypes.HasSizeAsLength(type)
        );
}
