using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Messages, events and other objects that only carry what their constructor was passed, <c>public Applied(Batch batch) => Batch = batch;</c>: as the parts of a record, these members are
/// other names for it.
/// </summary>
internal sealed partial class Evaluator
{
    private readonly Dictionary<ISymbol, (ISymbol Member, int Ordinal)[]> _carried = new(SymbolEqualityComparer.Default);

    /// <summary>What only the own methods of an object give out: <c>struct Box&lt;T>(T value) { public T Get() => value; }</c></summary>
    private IEnumerable<CopyObject> CopiesHiddenIn(Value value) => ObjectsIn(value).Where(id => S.Object(id) is InstanceObject).SelectMany(id => S.MembersOf(id))
        .Where(member => member.Key.Member is IParameterSymbol or IFieldSymbol { DeclaredAccessibility: Accessibility.Private }).SelectMany(member => CopiesIn(member.Value)).ToArray();

    private void Carry(IMethodSymbol constructor, Value instance, Passed[] arguments)
    {
        if (S.Object<InstanceObject>(instance) is null || !arguments.Any(argument => CopiesIn(argument.Value).Count > 0))
            return;
        var definition = constructor.OriginalDefinition;
        if (!_carried.TryGetValue(definition, out var carried))
            _carried.Add(definition, carried = definition.ContainingType.GetMembers().Where(member => Contracts.For(member).Owns is null).Select(member => (Member: member, Ordinal: StoredIn(member, definition))).Where(found => found.Ordinal >= 0).ToArray());
        // Of `public Batch Page => page;` it is the parameter that an owned field holds the object for.
        var captured = carried.Where(found => found.Member is IPropertySymbol { BackingField: null }).Select(found => ((ISymbol)definition.Parameters[found.Ordinal], found.Ordinal));
        foreach (var (member, ordinal) in carried.Concat(captured))
        {
            foreach (var argument in arguments.Where(argument => argument.Ordinal == ordinal && (CopiesIn(argument.Value).Count > 0 || IsNextOfItsKind(member, argument.Value))))
                S.Set(Variable.Of(instance, member), argument.Value);
        }
    }

    /// <summary><c>head = new Node(batch, head)</c>: the node before leads on to the others, or there is none.</summary>
    private bool IsNextOfItsKind(ISymbol member, Value value) =>
        member is IFieldSymbol { IsReadOnly: true } or IPropertySymbol { SetMethod: null } && SymbolEqualityComparer.Default.Equals(member.HeldType().OriginalDefinition, member.ContainingType) &&
        (value is ConstantValue { IsNull: true } || S.Object<InstanceObject>(value) is not null);

    /// <summary><c>new Job(cache.Take())</c>: where the source of a constructor shows the owned member in which a copy stays for good, that member is another name for it.</summary>
    private Value KeptIn(Value owner, IMethodSymbol constructor, Passed[] arguments)
    {
        foreach (var member in S.Object<InstanceObject>(owner) is null || IsPrivate(constructor.ContainingType) ? [] : OwnedFieldsOf(constructor.ContainingType).Where(field => field.IsReadOnly).Select(Storing))
        {
            var ordinal = StoredIn(member, constructor.OriginalDefinition);
            if (arguments.FirstOrDefault(argument => argument.Ordinal == ordinal).Value is { } kept && S.Object<CopyObject>(kept) is { IsBorrowed: false, IsMany: false } &&
                Contracts.For(constructor).Parameter(ordinal).Owns?.Portion == Contracts.For(member).Owns?.Portion)
            {
                S.Set(Variable.Of(owner, member), kept);
            }
        }

        return owner;
    }

    /// <summary>Which parameter the member has once the constructor is through; -1 where none, or not surely.</summary>
    private int StoredIn(ISymbol member, IMethodSymbol constructor)
    {
        if (member is not (IFieldSymbol { IsStatic: false, IsImplicitlyDeclared: false } or IPropertySymbol { IsStatic: false, IsIndexer: false }))
            return -1;
        var stored = SyntaxOf(constructor, Context.CancellationToken) switch
        {
            ConstructorDeclarationSyntax declared => Writes.In(declared, member.Name).ToArray() is [{ Kind: WriteKind.Assigned, Value: var value }] ? value : null,
            TypeDeclarationSyntax => SyntaxOf(member, Context.CancellationToken) switch
            {
                PropertyDeclarationSyntax property => property.Result ?? property.Initializer?.Value,
                VariableDeclaratorSyntax field => field.Initializer?.Value,
                _ => null,
            },
            _ => null,
        };
        var name = (stored is BinaryExpressionSyntax { Right: ThrowExpressionSyntax } checkedFirst ? checkedFirst.Left : stored) as IdentifierNameSyntax;
        return name is null ? -1 : constructor.Parameters.FirstOrDefault(parameter => parameter.Name == name.Identifier.ValueText)?.Ordinal ?? -1;
    }
}
