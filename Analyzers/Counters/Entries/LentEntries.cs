using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Counters.Members;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using MemTrace.Analyzers.Paths.Verdicts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Counters.Entries;

/// <summary>Checks the classes that borrow a counted entry. If they change its size, its removal subtracts another amount than was added.</summary>
internal sealed class LentEntries(TypeCounters counters, LoweringContext context)
{
    /// <summary>The members that lend from a class with a counter, by that class. One of an interface lends from each implementation.</summary>
    private ILookup<ISymbol?, ISymbol> Lenders =>
        field ??= (
            from lender in context.Contracts.HasReports ? context.Contracts.Members : []
            where lender is not ITypeSymbol && context.Project.HasSource(lender) && Lends(lender)
            from target in lender is IMethodSymbol { IsAbstract: true } method
                ? context.Index.ImplementationsOf(method)
                : Enumerable.Repeat(lender, 1)
            where CountingTypes.CountersOf(target.ContainingType, context).Any()
            from member in new[] { lender, target }
            select (Cache: target.ContainingType, Member: member)
        ).ToLookup(found => found.Cache, found => found.Member, SymbolEqualityComparer.Default);

    /// <summary>The members of a type that name a lender of another class.</summary>
    public IEnumerable<(IMethodSymbol Member, INamedTypeSymbol Cache)> BorrowersIn(INamedTypeSymbol type) =>
        from cache in Lenders
        where !SymbolFacts.Same(cache.Key!.OutermostType(), type.OutermostType())
        from declaration in cache
            .Select(MemberNames.KeyOf)
            .OfType<string>()
            .SelectMany(context.NamesAround(type).Mentioning)
            .Distinct()
        from member in context.Index.MethodsOf(declaration)
        where SymbolFacts.Same(member.ContainingType, type)
        select (member, (INamedTypeSymbol)cache.Key!);

    public IEnumerable<Verdict> Check(INamedTypeSymbol type) =>
        from borrower in BorrowersIn(type)
        let changes = new EntryChanges(
            used => Lenders[borrower.Cache].Any(lender => SymbolFacts.Same(lender, used)),
            context
        ).In(borrower.Member)
        from counter in changes is [] ? [] : CountingTypes.CountersOf(borrower.Cache, context)
        let checks = counters.Of(borrower.Cache, counter)
        let inputs = SizeInputs.Of(checks, context)
        let resizes = changes.FindAll(change => inputs.Contains(change.Part) || IsWholeEntry(change, checks))
        where resizes is not []
        select Judge(borrower.Member, resizes, counter, checks) with
        {
            Variable = $"{borrower.Cache.Name}.{context.Fields.Of(counter).Name}",
        };

    private bool Lends(ISymbol member) =>
        context.Contracts.For(member) is var contract
        && (contract.Lends || contract.Parameters.Any(parameter => parameter.Lends));

    /// <summary>The entry is itself a list or a stream, as in <c>cache.Get(key).Add(part)</c>.</summary>
    private bool IsWholeEntry(EntryChange change, CounterChecks checks) =>
        Lends(change.Part) && checks.Measured.Count > 0;

    /// <summary>Only growth proves a fault. A replacement, or an insertion beside a removal, may leave the size as it was.</summary>
    private Verdict Judge(IMethodSymbol member, List<EntryChange> changes, ISymbol counter, CounterChecks checks)
    {
        var growth = changes.TrueForAll(change => change.OnlyGrows)
            ? changes.Find(change => change.AddsCachedBytes && !Lends(change.Part))
            : null;
        var site = SourceSite.Of((growth ?? changes[0]).Code);
        if (growth is null || checks.IsRecounted || MayUpdate(member, counter))
            return Verdict.Undecided(
                null,
                new(site, Remedy.Recount.For("this may change the size of an entry that it counts")),
                site
            );
        return new(FindingKind.CounterMismatch, site, null)
        {
            Reason =
                $"cached bytes are stored in '{growth.Part.Name}' of a counted entry, and nothing is added for them",
        };
    }

    /// <summary>Whether the class of a member, one of its callers, or any code that these call changes the counter or a trace.</summary>
    private bool MayUpdate(IMethodSymbol member, ISymbol counter)
    {
        var callers = Graphs.Closure([member], callee =>
            BaseMembers.Of(callee).OfType<IMethodSymbol>().Concat(context.Index.CallersOf(callee).Members)
        );
        var neighbors = callers.Concat(member.ContainingType.GetMembers().OfType<IMethodSymbol>());
        return Graphs.Closure(neighbors, CalleesOf).SelectMany(CodeOf).Any(IsUpdate);

        IEnumerable<IMethodSymbol> CalleesOf(IMethodSymbol caller) =>
            from callee in CodeOf(caller).Select(step => step.Data.Value).OfType<MethodCallee>()
            where !callee.IsLibrary
            from target in callee.Has(CalleeTraits.Virtual)
                ? context.Index.ImplementationsOf(callee.Method)
                : [callee.Method]
            select target.Definition();

        IEnumerable<Instruction> CodeOf(IMethodSymbol method) =>
            context.Callees.TryLower(method)?.Functions.SelectMany(function => function.Code) ?? [];

        // A delegate, such as the event of an entry that has grown, may lead anywhere.
        bool IsUpdate(Instruction step) =>
            step.Op == OpCode.Invoke
            || (
                step.Data is Accounting { Form: ArgumentForm.Number, IsInitial: false } how
                && (!context.Contracts.For(counter).Counts || SymbolFacts.Same(how.Counter?.Member as ISymbol, counter))
            );
    }
}
