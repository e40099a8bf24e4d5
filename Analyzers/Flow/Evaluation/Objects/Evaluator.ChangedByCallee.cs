using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>Objects that a callee changes which is not followed, but whose source is here: <c>static void Reset(Options options) => options.Verbose = false;</c>.</summary>
internal sealed partial class Evaluator
{
    /// <summary>Methods that change what a collection or builder has in it.</summary>
    private static readonly HashSet<string> s_changing =
        ["Add", "AddFirst", "AddLast", "AddRange", "Append", "AppendFormat", "AppendLine", "Clear", "Dequeue", "Enqueue", "Insert", "Pop", "Push", "Remove", "RemoveAll", "RemoveAt", "RemoveRange", "Reset", "TryAdd", "TryDequeue", "TryPop", "TryWrite", "WriteAsync"];

    /// <summary>Which parameters their methods change, as far as somebody asked.</summary>
    private readonly Dictionary<ISymbol, bool> _isChanged = new(SymbolEqualityComparer.Default);

    /// <summary>Which methods leave their object as it is, as far as somebody asked.</summary>
    private readonly Dictionary<ISymbol, bool> _onlyLooks = new(SymbolEqualityComparer.Default);

    /// <summary>The names of the collections that methods change, as far as somebody asked.</summary>
    private readonly Dictionary<ISymbol, HashSet<string>> _filledCollections = new(SymbolEqualityComparer.Default);

    /// <summary>The source that methods lead to, as far as somebody asked.</summary>
    private readonly Dictionary<(IMethodSymbol Method, INamedTypeSymbol Type), SyntaxNode[]> _reached = [];

    /// <summary>What was found out about the members of an object is old where the callee writes one of them.</summary>
    private void ForgetChangedIn(IParameterSymbol parameter, Value passed)
    {
        if (parameter.Type.IsReferenceType && !parameter.DeclaringSyntaxReferences.IsEmpty && Assumptions.IsPlain(passed) && passed is not ConstantValue && IsChanged(parameter.OriginalDefinition))
        {
            foreach (var collection in CollectionsOf(passed))
                ForgetMembersOf(collection);
            ForgetMembersOf(passed);
        }
    }

    /// <summary>What a method puts into, or takes out of, a collection that its object has for good: <c>public void Fail(string why) => Errors.Add(why);</c></summary>
    private void ForgetFilledBy(IMethodSymbol method, Value receiver)
    {
        foreach (var collection in CollectionsOf(receiver))
        {
            if (IsFilledBy(method.OriginalDefinition, ((ISymbol)collection.Data!).Name))
                ForgetMembersOf(collection);
        }

        foreach (var made in S.Variables.Where(held => receiver.Equals(held.Key.Instance) && held.Key.Member is ISymbol member && S.Object<ContainerObject>(held.Value) is not null && IsFilledBy(method.OriginalDefinition, member.Name)).ToArray())
            ForgetFilled(made.Value);
    }

    /// <summary>The collections in readonly members of an object about which something was found out.</summary>
    private TermValue[] CollectionsOf(Value receiver) =>
        FoundMembers(found => found is { Arguments: [TermValue { Kind: TermKind.Member, Data: IFieldSymbol { IsReadOnly: true, Type.IsReferenceType: true } or IPropertySymbol { SetMethod: null, Type.IsReferenceType: true }, Subject: { } owner }] } && owner.Equals(receiver))
            .Select(found => (TermValue)found[0]).Distinct().ToArray();

    /// <summary>The source of the method, or of what it calls on its object, changes what is in the member.</summary>
    private bool IsFilledBy(IMethodSymbol method, string member)
    {
        if (!_filledCollections.TryGetValue(method, out var names))
        {
            _filledCollections.Add(method, names = new HashSet<string>(CalledMembers.Reached([method], method.ContainingType, Context.CancellationToken)
                .SelectMany(source => source.DescendantNodes().OfType<IdentifierNameSyntax>()).Where(IsChangedAt).Select(name => name.Identifier.ValueText)));
        }

        return names.Contains(member);
    }

    /// <summary>The source of the method changes what it is passed.</summary>
    private bool IsChanged(IParameterSymbol declared)
    {
        if (!_isChanged.TryGetValue(declared, out var changes))
            _isChanged.Add(declared, changes = (SyntaxOf(declared.ContainingSymbol, Context.CancellationToken) switch { null => [], TypeDeclarationSyntax => NamedInType(declared), var method => Locals.NamesIn(method, declared.Name) }).Any(IsChangedAt));
        return changes;
    }

    /// <summary>The source of the method, and of what it calls on its object, writes nothing and gives the object to nobody: <c>public void Show() => Console.WriteLine(_name);</c></summary>
    private bool OnlyLooks(IMethodSymbol method)
    {
        var called = method.OriginalDefinition;
        if (called.IsAbstract || called.IsVirtual || called.DeclaringSyntaxReferences.IsEmpty || called.ContainingType is not { TypeKind: TypeKind.Class } type)
            return false;
        if (!_onlyLooks.TryGetValue(called, out var looks))
            _onlyLooks.Add(called, looks = CalledMembers.Reached([called], type, Context.CancellationToken).All(source => source.DescendantNodes().All(node => IsLook(node, type))));
        return looks;
    }

    private static bool IsLook(SyntaxNode node, INamedTypeSymbol type) => node switch
    {
        AwaitExpressionSyntax or LockStatementSyntax or ThisExpressionSyntax { Parent: ArgumentSyntax } => false,
        ExpressionSyntax written when Writes.IsTarget(written) => false,
        InvocationExpressionSyntax { Expression: SimpleNameSyntax { Identifier.ValueText: var called } } => called == "nameof" || CalledMembers.SourceTypes(type).Any(owner => owner.GetMembers(called).Any(member => member is IMethodSymbol { IsAbstract: false, IsVirtual: false })),
        InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Expression: var on } } => on is PredefinedTypeSyntax or IdentifierNameSyntax { Identifier.ValueText: "Console" or "Debug" or "Math" },
        InvocationExpressionSyntax => false,
        _ => true,
    };

    /// <summary>A call may change what its receiver's members say.</summary>
    private void ForgetMembersOf(Value receiver)
    {
        ForgetAnswersOf(receiver);
        S.Rewrite(value => value is TermValue { Kind: TermKind.Member, Data: ISymbol member } term && term.Arguments.Length == 1 && term[0].Equals(receiver) &&
                           !IsSettling(member) && member is not IFieldSymbol { IsReadOnly: true } and not IPropertySymbol { SetMethod: null, ContainingType.IsValueType: true } &&
                           member is not IPropertySymbol { SetMethod: null or { IsInitOnly: true }, BackingField: not null }
            ? new UnknownValue(Ids.Of(null, value, "before"))
            : null);

        // Where an owner's own members are all followed, what is left is inherited, and knows nothing of its fields.
        if (Frame.Root.IsOwnerRun && Value.This.Equals(receiver))
            return;
        foreach (var variable in S.Variables.ToArray())
        {
            if (variable.Key.Member is ISymbol { Field.IsReadOnly: false } && receiver.Equals(variable.Key.Instance) && variable.Value is ConstantValue { IsNull: false } or UnknownValue)
                S.Set(variable.Key, new UnknownValue(Ids.Of(null, variable.Key, "changed")));
        }
    }

    /// <summary>A setter that is not followed has written the plain fields that its source writes.</summary>
    private void ForgetSetBy(IPropertySymbol property, Value? instance, IOperation at)
    {
        if (property.SetMethod is not { } setter || !HasBody(setter))
            return;
        foreach (var field in FieldsOf(property.ContainingType).Where(field => field.IsStatic == property.IsStatic && PlainTypes.IsScalar(field.Type) && IsWrittenBy(setter, property.ContainingType, Storing(field))))
            S.Set(Variable.Of(instance, Storing(field)), Unknown(at, field.Name));
    }

    /// <summary>The flags of an object under construction are false only until code that is not followed has had it: its own other members, or who is passed it.</summary>
    private void ForgetUnsetFlags(IMethodSymbol called, Value? receiver, Passed[] arguments, IOperation at)
    {
        if (Frame.Root is not { IsOwnerRun: false, Method: { MethodKind: MethodKind.Constructor or MethodKind.StaticConstructor } constructor } ||
            !(arguments.Any(argument => argument.Value.Equals(Value.This)) || (called.MethodKind != MethodKind.Constructor && (Value.This.Equals(receiver) || (called.IsStatic && IsOwn(called, constructor.ContainingType) && !IsSystem(called.ContainingType))))))
        {
            return;
        }

        var instance = constructor.IsStatic ? null : Value.This;
        foreach (var flag in CalledMembers.SourceTypes(constructor.ContainingType).SelectMany(type => type.GetMembers()).OfType<IFieldSymbol>())
        {
            if (flag is { Type.SpecialType: SpecialType.System_Boolean, IsReadOnly: false, IsConst: false } && flag.IsStatic == constructor.IsStatic && S.Get(Variable.Of(instance, flag)) is null && MaySet(flag))
                S.Set(Variable.Of(instance, flag), Unknown(at, flag.Name));
        }

        bool MaySet(IFieldSymbol flag) => called is { IsVirtual: false, IsAbstract: false, IsOverride: false, DeclaringSyntaxReferences.IsEmpty: false } && !arguments.Any(argument => argument.Value.Equals(Value.This))
            ? IsWrittenBy(called, constructor.ContainingType, flag)
            : flag.DeclaredAccessibility != Accessibility.Private || Writes.Of(flag.ContainingType, flag.Name, Context.CancellationToken).Any(write => !write.IsInitial);
    }

    /// <summary>The source of the method, or of what it calls on an object of the type, writes the member.</summary>
    private bool IsWrittenBy(IMethodSymbol method, INamedTypeSymbol type, ISymbol member)
    {
        if (!_reached.TryGetValue((method.OriginalDefinition, type), out var sources))
            _reached.Add((method.OriginalDefinition, type), sources = [.. CalledMembers.Reached([method.OriginalDefinition], type, Context.CancellationToken)]);
        return sources.Any(source => Writes.In(source, member.Name).Any());
    }

    /// <summary>Where the member's type names it.</summary>
    private static IEnumerable<IdentifierNameSyntax> NamedInType(ISymbol member) =>
        Declarations.Of(member.ContainingType).SelectMany(type => Locals.NamesIn(type, member.Name));

    private static bool IsChangedAt(IdentifierNameSyntax name) =>
        IsChangedAt(name.Qualified);

    private static bool IsChangedAt(ExpressionSyntax name) => name.Parent switch
    {
        MemberAccessExpressionSyntax { Parent: InvocationExpressionSyntax } called => called.Expression == name && s_changing.Contains(called.Name.Identifier.ValueText),
        MemberAccessExpressionSyntax { Parent: MemberAccessExpressionSyntax { Parent: InvocationExpressionSyntax } } inner when inner.Expression == name => IsChangedAt((ExpressionSyntax)inner),
        MemberAccessExpressionSyntax member => member.Expression == name && Writes.IsTarget(member),
        PostfixUnaryExpressionSyntax { OperatorToken.ValueText: "!" } same => IsChangedAt(same),
        ElementAccessExpressionSyntax element => element.Expression == name && Writes.IsTarget(element),
        _ => false,
    };
}
