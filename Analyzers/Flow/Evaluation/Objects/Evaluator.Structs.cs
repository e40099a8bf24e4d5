using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Structs that were made here: what is stored in the one is not stored in the other that it was copied to.</summary>
internal sealed partial class Evaluator
{
    /// <summary>Which methods of structs write their fields, as far as somebody asked.</summary>
    private readonly Dictionary<ISymbol, bool> _changesItself = new(SymbolEqualityComparer.Default);

    /// <summary>
    /// The value as it is stored in another place. A struct that a variable holds becomes a second one, whose fields name the same copies; a readonly one cannot
    /// be told from its original, and one with marked members stands for its copy under every name.
    /// </summary>
    private Value AsStored(Value value, IOperation source, IOperation at)
    {
        if (S.IsDead || !(IsHeld(source) || IsElement(source)))
            return value;
        if (!IsHeld(source) && !IsChangedThere(at))
            return value;
        return CopiedWhenStored(value) is { } type ? Duplicated(value, type, at, part: string.Empty)
            : source.Type is { TypeKind: TypeKind.Struct, IsReadOnly: false } && value is not ConstantValue && Assumptions.IsPlain(value) && IsLookedInto(source.Type) && IsChangedThere(at) ? CopiedWith(value, source.Type, at)
            : value;
    }

    private static bool IsElement(IOperation source) => source is IArrayElementReferenceOperation or IPropertyReferenceOperation { Arguments.IsEmpty: false } or IImplicitIndexerReferenceOperation;

    /// <summary>What is stored in a local is changed there: <c>var mark = marks[0]; mark.On = true;</c></summary>
    private static bool IsChangedThere(IOperation at) =>
        at is ISimpleAssignmentOperation { Target: ILocalReferenceOperation { Local: { IsRef: false, Name: var name } } } && at.Syntax.FirstAncestorOrSelf<MemberDeclarationSyntax>() is { } body &&
        body.DescendantNodes().OfType<MemberAccessExpressionSyntax>().Any(member => member.Expression is IdentifierNameSyntax local && local.Identifier.ValueText == name && (Writes.IsTarget(member) || member.Parent is InvocationExpressionSyntax));

    /// <summary>A struct that is stored under an index of something unknown is what stands there: <c>marks[at] = mark;</c></summary>
    private void PutStruct(Value collection, Value key, Value value, IOperation at)
    {
        if (at is not ISimpleAssignmentOperation { Target: { Type: INamedTypeSymbol { IsReadOnly: false } type } target } || !IsLookedInto(type) || value is ConstantValue || FoundElement(collection, key, target) is not { } element)
            return;
        foreach (var field in FieldsOf(type).Where(field => PlainTypes.IsScalar(field.Type)))
            S.Set(Variable.Of(element, Storing(field)), ReadMember(value, Storing(field), field.Type, at));
    }

    /// <summary>A struct in an array's slot of which a field is written, there or by a <c>ref</c>, and that nothing was stored in before: it stands there from here on. Null for any other.</summary>
    /// <param name="value">What is written; it is held while the struct is made.</param>
    private Value? FirstWritten(IOperation target, ref Value value)
    {
        if (target.Type is not INamedTypeSymbol { IsReadOnly: false } type || !IsLookedInto(type) || IsMarked(type))
            return null;
        var mark = _held;
        var held = Hold(value);
        Value? made = null;
        if (ElementBehind(target) is { } element && S.Object<ContainerObject>(element[0]) is { } array && IsUnwritten(array, element[1]))
        {
            var (slot, structure) = (Hold(element), Hold(DefaultOf(type, target)));
            made = S.Get(structure)!;
            SetPlace(S.Get(slot), made, target);
        }

        value = S.Get(held) ?? value;
        Drop(mark);
        return made;
    }

    /// <summary>Nothing was stored under the index yet: it is where the array is filled up to, or what is there stands under other numbers.</summary>
    private bool IsUnwritten(ContainerObject array, Value index) =>
        KnownAt(array, index) is null &&
        (index.Equals(array.Filled) || IsAtUnknown(array, index) || (array.Items.Length == 0 && (array.Keyed.Length == 0 || (index is ConstantValue && array.Keyed.All(k => k.Key is ConstantValue)))));

    private INamedTypeSymbol? CopiedWhenStored(Value value) =>
        S.Object<InstanceObject>(value) is { IsMany: false, Type: INamedTypeSymbol { TypeKind: TypeKind.Struct, IsReadOnly: false, IsRefLikeType: false } type } && !IsMarked(type) ? type : null;

    /// <summary>Another struct, or record, with the same in its fields; structs that stand in it are copied with it.</summary>
    private Value Duplicated(Value value, INamedTypeSymbol type, IOperation at, string part)
    {
        var mark = _held;
        var original = Hold(value);
        var copied = Hold(MakeInstance(at, type, part));
        foreach (var field in FieldsOf(type))
        {
            var member = Storing(field);
            var held = ReadMember(S.Get(original), member, field.Type, at);
            if (CopiedWhenStored(held) is { } inner)
                held = Duplicated(held, inner, at, $"{part}.{field.Name}");
            S.Set(Variable.Of(S.Get(copied), member), held);
        }

        var result = S.Get(copied)!;
        Drop(mark);
        return result;
    }

    /// <summary>What was found out about a struct that a variable holds is old: <c>cursor.Next()</c>, <c>Reset(ref cursor)</c>.</summary>
    private void ForgetFoundIn(Value structure)
    {
        S.Rewrite(value => value is TermValue { Kind: TermKind.Member, Data: not IFieldSymbol { IsReadOnly: true }, Arguments: [var instance, ..] } && instance.Equals(structure) ? new UnknownValue(Ids.Of(null, value, "before")) : null);
        foreach (var (place, held) in S.Variables.Where(v => v.Key.Member is not IFieldSymbol { IsReadOnly: true } && structure.Equals(v.Key.Instance)).Select(v => (v.Key, v.Value)).ToArray())
        {
            if (Assumptions.IsPlain(held))
                S.Remove(place);
            else if (IsStruct(held))
                ForgetFoundIn(held);
        }
    }

    /// <summary>What a callee was passed by <c>ref</c> is another value now, or another inside.</summary>
    private void ForgetPassed(Passed argument)
    {
        if (argument.Operation is not IArgumentOperation { Parameter: { } parameter } passed)
            return;
        ForgetWrittenIn(parameter, passed.Value);
        ForgetAssignedIn(parameter, argument.Value);
        ForgetFilledIn(parameter, argument.Value);
        if (parameter.RefKind != RefKind.Ref)
            ForgetChangedIn(parameter, argument.Value);
        else if (argument.Value is not ReferenceValue)
            Assign(passed.Value, Unknown(passed), passed);
        else if (parameter.Type.TypeKind == TypeKind.Struct && S.Object<InstanceObject>(argument.Value) is not null)
            ForgetFoundIn(argument.Value);
    }

    private bool IsStruct(Value? value) => S.Object<InstanceObject>(value) is { Type: INamedTypeSymbol { TypeKind: TypeKind.Struct, IsReadOnly: false } };

    /// <summary>A method that writes is called on a copy of a struct that may not be written: one in a readonly field, behind a property or passed by <c>in</c>. An asynchronous one always is.</summary>
    private Value AsCalled(Value receiver, IOperation instance, IMethodSymbol method, IOperation at)
    {
        var isCopied = instance switch
        {
            IFieldReferenceOperation { Field.IsReadOnly: true } => Frame.Method is { MethodKind: not (MethodKind.Constructor or MethodKind.StaticConstructor) },
            IPropertyReferenceOperation { Property.ReturnsByRef: false } or IParameterReferenceOperation { Parameter.RefKind: RefKind.In } => true,
            _ => method.IsAsync,
        };
        if (!isCopied || instance.Type is not INamedTypeSymbol type || !IsLookedInto(type) || IsMarked(type) || !IsInlined(method) || !ChangesItself(method.OriginalDefinition))
            return receiver;
        var copied = CopiedWhenStored(receiver) is { } made ? Duplicated(receiver, made, at, "called") : Assumptions.IsPlain(receiver) && receiver is not ConstantValue ? CopiedWith(receiver, type, at) : receiver;
        Hold(copied);
        return copied;
    }

    /// <summary>A call that is not followed may have changed the object that it was called on.</summary>
    private void ForgetChangedBy(IMethodSymbol method, Value receiver)
    {
        var changes = false;
        if (IsStruct(receiver) && !_changesItself.TryGetValue(method.OriginalDefinition, out changes))
            _changesItself.Add(method.OriginalDefinition, changes = ChangesItself(method.OriginalDefinition));
        if (changes)
            ForgetFoundIn(receiver);
        else
            ForgetBeginnings(receiver);
    }

    /// <summary>A method of a struct that writes its fields, or calls one that does; where its source is elsewhere only the declaration tells.</summary>
    private bool ChangesItself(IMethodSymbol method)
    {
        if (method.IsReadOnly || method.IsStatic || method is { Name: "ToString" or "Equals" or "GetHashCode" or "CompareTo" })
            return false;
        var members = method.ContainingType.GetMembers().Where(member => member is IFieldSymbol or IPropertySymbol).ToArray();
        return method.DeclaringSyntaxReferences.IsEmpty ||
               CalledMembers.Reached(new[] { method }, method.ContainingType, Context.CancellationToken).Any(source => members.Any(member => Writes.In(source, member.Name).Any()));
    }

    /// <summary>The instance fields of a type and of its bases, as far as their source is here.</summary>
    private static IEnumerable<IFieldSymbol> FieldsOf(INamedTypeSymbol type)
    {
        for (var current = type; current is { DeclaringSyntaxReferences.IsEmpty: false }; current = current.BaseType)
        {
            foreach (var field in current.GetMembers().OfType<IFieldSymbol>().Where(field => !field.IsStatic))
                yield return field;
        }
    }

    /// <summary><c>pair with { … }</c>: the pair stays as it is.</summary>
    private static bool IsOperandOfWith(IOperation operation) =>
        operation.Syntax.Parent is WithExpressionSyntax with && with.Expression == operation.Syntax;

    /// <summary>Whether something goes on to hold the value that is read; what was only just made has no other place.</summary>
    private bool IsHeld(IOperation source) => source switch
    {
        IConversionOperation { OperatorMethod: null } conversion => IsHeld(conversion.Operand),
        IFlowCaptureReferenceOperation capture => Context.Graphs.CapturedBy(Frame.Graph, capture.Id) is { } captured && IsHeld(captured),
        ILocalReferenceOperation or IParameterReferenceOperation or IFieldReferenceOperation or IPropertyReferenceOperation { Arguments.Length: 0 } => true,
        _ => false,
    };

    private bool IsMarked(INamedTypeSymbol type) =>
        type.GetMembers().Any(member => Contracts.For(member) != MemberContract.None);
}
