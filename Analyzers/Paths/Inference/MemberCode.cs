using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Paths.Inference;

/// <summary>A lowered member, with the fields and methods that it uses.</summary>
internal sealed class MemberCode(MemberLowering member)
{
    public IMethodSymbol Method => member.Method;

    public Function Body => member.Body;

    public List<Function> Functions { get; } = [.. member.Functions];

    public HashSet<ISymbol> Fields =>
        field ??= new(DataOf<Field>().Select(used => used.Member).OfType<ISymbol>(), SymbolEqualityComparer.Default);

    public HashSet<IMethodSymbol> Callees =>
        field ??= new(
            DataOf<MethodCallee>().Select(callee => callee.Method.Definition()),
            SymbolEqualityComparer.Default
        );

    private ILookup<object, Instruction> StoredValues =>
        field ??= (
            from function in Functions
            from store in function.Code.Where(instruction => instruction.Op == OpCode.Store)
            from source in function.Registers.Sources(store.Args[1]).DefaultIfEmpty(store)
            select (Member: store.Get<Field>().Member!, Source: source)
        ).ToLookup(stored => stored.Member, stored => stored.Source);

    public bool Has(OpCode op) => Body.Code.Any(instruction => instruction.Op == op);

    public bool Writes(ISymbol field) => StoredValues.Contains(field);

    /// <summary>Whether it writes something into a field that is no new copy.</summary>
    public bool Clears(ISymbol field) => StoredValues[field].Any(source => source.Data is not Acquisition);

    private IEnumerable<T> DataOf<T>() =>
        Functions.SelectMany(function => function.Code).Select(instruction => instruction.Data.Value).OfType<T>();
}
