using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>Whether types discharge their owned fields: on every path of a disposing member, or of one that reports the object.</summary>
/// <param name="half">What is asked for, where one member reports and another releases; null for both.</param>
internal sealed partial class OwnerAnalysis(AnalysisContext context, System.Func<CopyObject, bool>? half = null)
{
    private enum Discharge
    {
        Never,
        Sometimes,
        Always,
    }

    /// <param name="known">What its members show by themselves.</param>
    public IEnumerable<Finding> Analyze(FileGroup group, IReadOnlyCollection<Finding> known)
    {
        // A type need not mention what its base owns to forget it.
        var types = group.Files.SelectMany(file => file.Types
            .Where(declaration => context.Contracts.MayAcquire(declaration) || (declaration.BaseList is not null && context.Contracts.HasOwningBases))
            .Select(declaration => file.Model.GetDeclaredSymbol(declaration, context.CancellationToken)));
        foreach (var type in types.OfType<INamedTypeSymbol>().Where(type => type.TypeKind is TypeKind.Class or TypeKind.Struct).Distinct<INamedTypeSymbol>(SymbolEqualityComparer.Default))
        {
            var owned = OwnedMembers(type);
            var inherited = BaseTypes(type).SelectMany(OwnedMembers).ToArray();
            var findings = (owned.Length == 0 ? Enumerable.Empty<Finding>() : Check(type, owned).Concat(Repeated(type, known))).Concat(inherited.Length == 0 ? Enumerable.Empty<Finding>() : CheckInherited(type, inherited)).ToArray();
            if (findings.Length == 0 || type.DeclaringSyntaxReferences.Any(part => context.Graphs.HasErrors(part.GetSyntax(context.CancellationToken), context.CancellationToken)))
                continue;
            foreach (var finding in findings)
                yield return finding;
        }
    }

    /// <summary>What the disposal does a second time after members that are right by themselves: one has set a flag that it does not ask, or taken one back too early.</summary>
    private IEnumerable<Finding> Repeated(INamedTypeSymbol type, IReadOnlyCollection<Finding> known) =>
        known.Any(finding => IsRepeat(finding) && Declarations.Of(type).Any(part => part.SyntaxTree == finding.Location.SourceTree && part.Span.Contains(finding.Location.SourceSpan))) ||
        Life.OfFlagged(context, type)?.Repeating() is not var (call, verdict)
            ? []
            : new FindingWriter(context, call).Write(verdict).Where(IsRepeat);

    private static bool IsRepeat(Finding finding) => finding.Kind is FindingKind.ReportedTwice or FindingKind.ReleasedTwice;

    private ISymbol[] OwnedMembers(INamedTypeSymbol type) =>
        type.GetMembers().Where(m => !m.IsStatic && !m.IsAbstract && IsOwned(m) && (!m.IsImplicitlyDeclared || IsUsedParameter(m)) && !IsOtherEnd(m)).ToArray();

    /// <summary>Nothing comes out of a channel's writer: where the type owns the reading end too, that answers for what is written.</summary>
    private bool IsOtherEnd(ISymbol member) => member.HeldType() is INamedTypeSymbol { MetadataName: "ChannelWriter`1" } writer &&
        member.ContainingType.GetMembers().Any(other => !other.IsStatic && IsOwned(other) && other.HeldType() is INamedTypeSymbol { MetadataName: "ChannelReader`1" or "Channel`1" } reader &&
            SymbolEqualityComparer.Default.Equals(reader.TypeArguments[0], writer.TypeArguments[0]));

    /// <summary>Of one that is only looked at, that is said where it is declared.</summary>
    private bool IsUsedParameter(ISymbol member) => member is IFieldSymbol field && CapturedParameters.In(field) is { } parameter && !new PrimaryConstructorAnalysis(context).IsOnlyLookedAt(parameter);

    private static IEnumerable<INamedTypeSymbol> BaseTypes(INamedTypeSymbol type)
    {
        for (var parent = type.BaseType; parent is { DeclaringSyntaxReferences.Length: > 0 }; parent = parent.BaseType)
            yield return parent;
    }

    private bool IsOwned(ISymbol member) =>
        member is IFieldSymbol or IPropertySymbol { IsIndexer: false } && context.Contracts.For(member).Owns is not null &&
        member is not IPropertySymbol { BackingField: null };

    private IEnumerable<Finding> Check(INamedTypeSymbol type, ISymbol[] owned)
    {
        var reporting = CalledMembers.SourceTypes(type).SelectMany(part => part.GetMembers()).OfType<IMethodSymbol>()
            .Where(m => context.Contracts.For(m) is { ReportsReceiver: not null } or { ReleasesReceiver: true } && (SymbolEqualityComparer.Default.Equals(m.ContainingType, type) || IsTemplateFor(type, m))).ToArray();
        var disposing = DisposingMembers(type).ToArray();
        var results = reporting.Concat(disposing).Distinct<IMethodSymbol>(SymbolEqualityComparer.Default).ToDictionary(m => m, m => ResultOf(type, m, owned), (IEqualityComparer<IMethodSymbol>)SymbolEqualityComparer.Default);
        foreach (var member in owned)
        {
            if (results.Values.Any(r => r is null) || reporting.Any(m => results[m]![member] == Discharge.Always && StandsForDisposal(m, disposing)))
                continue;
            var failing = disposing.Where(m => results[m]![member] != Discharge.Always).ToArray();
            if (disposing.Length > 0 && failing.Length == 0 || LeavesDisposal(type, member) || IsDischargedInHalves(type, member, reporting, disposing))
                continue;
            var partial = failing.Concat(reporting).FirstOrDefault(m => results[m]![member] == Discharge.Sometimes) ??
                          failing.FirstOrDefault(m => disposing.Any(d => results[d]![member] == Discharge.Always));
            partial ??= failing.FirstOrDefault(m => SymbolEqualityComparer.Default.Equals(m.ContainingType, type));
            var at = partial is not null && partial.Locations.FirstOrDefault(l => l.IsInSource) is { } location && SymbolEqualityComparer.Default.Equals(partial.ContainingType, type)
                ? location
                : member.Locations[0];
            var reason = partial is null ? "by a `Dispose` or `[ReportsMemory]` member of its type" : $"on every path of `{MemberNames.LastPart(partial.Name)}`";
            yield return NotDischarged(member, type, at, reason);
        }
    }

    /// <summary>The type inherits the member, which calls something that it overrides: <c>[ReportsMemory] public void Finish() => OnFinish();</c></summary>
    private bool IsTemplateFor(INamedTypeSymbol type, IMethodSymbol inherited) =>
        inherited is { IsVirtual: false, IsAbstract: false, IsOverride: false } && CalledMembers.From([inherited], type, context.CancellationToken).SelectMany(name => type.GetMembers(name)).Any(own => own.IsOverride);

    /// <summary>A member that reports the object does; one that only releases it, where no disposal goes by without it.</summary>
    private bool StandsForDisposal(IMethodSymbol marked, IMethodSymbol[] disposing) => context.Contracts.For(marked).ReportsReceiver is not null ||
        disposing.Contains(marked, SymbolEqualityComparer.Default) || disposing.All(disposal => context.Graphs.NamesReachedFrom(disposal).Contains(marked.Name));

    /// <summary>The object stands for its copy: members that are marked so report it, each its portion, and the disposal does the rest.</summary>
    private bool IsDischargedInHalves(INamedTypeSymbol type, ISymbol member, IMethodSymbol[] marked, IMethodSymbol[] disposing)
    {
        var reporting = marked.Where(method => context.Contracts.For(method).ReportsReceiver is not null).ToArray();
        var releasing = marked.Where(method => context.Contracts.For(method).ReleasesReceiver).Concat(disposing).DefaultIfEmpty(reporting.FirstOrDefault()).ToArray();
        return reporting.Length > 0 && AmountValue.Split(MemoryPortion.All).All(IsReported) &&
               releasing.All(method => Does(method!, copy => !copy.Site.HasReleaseHalf || (copy.Release & (ReleaseStates.Open | ReleaseStates.Owned)) == 0 || copy.Release.HasFlag(ReleaseStates.AsNumber)));

        bool IsReported(MemoryPortion portion) => reporting.Any(method => Reports(method, portion)) ||
            (disposing.Length > 0 && disposing.All(method => Reports(method, portion)) && reporting.All(method => (context.Contracts.For(method).ReportsReceiver!.Value.Portion & portion) == 0));

        bool Reports(IMethodSymbol method, MemoryPortion portion) => Does(method, copy => (copy[portion] & (PortionStates.Owned | PortionStates.Pending)) == 0);

        bool Does(IMethodSymbol method, System.Func<CopyObject, bool> part) => new OwnerAnalysis(context, part).ResultOf(type, method, [member])?[member] == Discharge.Always;
    }

    /// <summary>An override, or a member that hides another, does what the member it replaces does for the fields of the base: <c>base.Dispose()</c>, or the same itself.</summary>
    private IEnumerable<Finding> CheckInherited(INamedTypeSymbol type, ISymbol[] inherited)
    {
        foreach (var member in DisposingMembers(type))
        {
            var isOwn = SymbolEqualityComparer.Default.Equals(member.ContainingType, type);
            var replaced = !isOwn ? member : member.OverriddenMethod ?? DisposingMembers(type.BaseType!).FirstOrDefault(hidden => IsNamed(member, hidden.Name));
            if ((isOwn ? member : HookOf(member)) is not { } changed || replaced is not { IsAbstract: false, DeclaringSyntaxReferences.Length: > 0 } ||
                ResultOf(type.BaseType!, replaced, inherited) is not { } before || ResultOf(type, member, inherited) is not { } now)
            {
                continue;
            }

            foreach (var field in inherited.Where(f => before[f] == Discharge.Always && now[f] != Discharge.Always))
                yield return NotDischarged(field, type, changed.Locations[0], $"on every path of `{MemberNames.LastPart(changed.Name)}`");
        }

        foreach (var finding in CheckLeft(type, inherited))
            yield return finding;

        // What an inherited disposal calls: `protected override void OnClose()`.
        IMethodSymbol? HookOf(IMethodSymbol disposal) => CalledMembers.From([disposal], type, context.CancellationToken)
            .SelectMany(name => type.GetMembers(name)).OfType<IMethodSymbol>().FirstOrDefault(own => own.OverriddenMethod is { IsAbstract: false });
    }

    /// <param name="where">Completes the sentence: <c>on every path of `Dispose`</c>.</param>
    private Finding NotDischarged(ISymbol member, INamedTypeSymbol type, Location at, string where)
    {
        var portion = context.Contracts.For(member).Owns!.Value.Portion;
        var shape = context.Shapes.OfOwned(member.HeldType()).Innermost;
        if (shape.Kind == ShapeKind.Holder)
            shape = shape.Parts.FirstOrDefault().Shape?.Innermost ?? shape;
        var duty = portion == MemoryPortion.None ? "released" : context.Contracts.HasReleaseHalf(shape.Type) ? "reported and released" : "reported";
        return new Finding(
            FindingKind.ContractNotKept, at, CapturedParameters.NameOf(member), type.Name, portion, $": it is not {duty} {where}",
            ImmutableArray.Create(new PathStep(PathStepKind.Acquisition, member.Locations[0], "owned here")),
            ImmutableDictionary<string, string?>.Empty);
    }

    /// <summary>The members that dispose an object of the type; of <c>Dispose()</c> and what it calls, the outer one.</summary>
    private static IEnumerable<IMethodSymbol> DisposingMembers(INamedTypeSymbol type)
    {
        foreach (var (outer, inner) in new[] { ("Dispose", "Dispose"), ("DisposeAsync", "DisposeAsyncCore") })
        {
            var own = type.GetMembers().OfType<IMethodSymbol>().OrderBy(m => m.Name == outer ? 0 : 1).FirstOrDefault(m => IsNamed(m, outer) && m.Parameters.Length == 0);
            if (own is { IsAbstract: false })
            {
                yield return own;
                continue;
            }

            var overridden = type.GetMembers(inner).OfType<IMethodSymbol>().FirstOrDefault(m => m.IsOverride || m.Parameters.Length == 1 && m.Parameters[0].Type.SpecialType == SpecialType.System_Boolean) ??
                type.GetMembers().OfType<IMethodSymbol>().FirstOrDefault(m => outer == "Dispose" && m is { Name: "Close" or "ReleaseHandle", OverriddenMethod.DeclaringSyntaxReferences.IsEmpty: true });
            if (overridden is not null)
            {
                yield return overridden;
                continue;
            }

            // Inherited: what it calls may be overridden here.
            for (var parent = type.BaseType; parent is not null; parent = parent.BaseType)
            {
                var inherited = parent.GetMembers(outer).OfType<IMethodSymbol>().FirstOrDefault(m => m.Parameters.Length == 0 && !m.IsAbstract && m.DeclaringSyntaxReferences.Length > 0);
                if (inherited is null)
                    continue;
                yield return inherited;
                break;
            }
        }
    }

    private static bool IsNamed(IMethodSymbol method, string name) =>
        method.Name == name || method.ExplicitInterfaceImplementations.Any(i => i.Name == name);

    /// <summary>What a member does to each owned field; null where that cannot be followed.</summary>
    private Dictionary<ISymbol, Discharge>? ResultOf(INamedTypeSymbol type, IMethodSymbol method, ISymbol[] owned)
    {
        var results = new Dictionary<ISymbol, Discharge>(SymbolEqualityComparer.Default);
        foreach (var member in owned)
            results[member] = Discharge.Never;
        if (context.Graphs.Of(method, context.CancellationToken) is not { } body)
            return method.DeclaringSyntaxReferences.Length > 0 && method.PartialImplementationPart is null && method.IsPartialDefinition ? results : HasBody(method) ? null : results;
        var run = new OwnerRun(context, type, method, body);
        return run.Ask(_ =>
        {
            var entry = run.Evaluator.EnterDisposing(run.Frame);
            var first = entry.Clone();
            var isPlain = JudgeAll(entry, owned);
            var doubtful = owned.Where(member => results[member] == Discharge.Sometimes).ToArray();
            if (doubtful.Length > 0 && (new FirstDisposal(context, type, method, run.Identities).Begin(first) | SettingsOf(type).Begin(first)))
                JudgeAll(first, doubtful);
            foreach (var member in half is null && !isPlain && Evaluator.IsDisposal(method) ? owned : [])
            {
                if (Life.Of(context, type)?.Discharges(method, member) is { } isDischarged)
                    results[member] = isDischarged ? Discharge.Always : results[member] == Discharge.Never ? Discharge.Never : Discharge.Sometimes;
            }

            return results;
        });

        // True where every way discharges every field.
        bool JudgeAll(State begin, ISymbol[] members)
        {
            var result = run.From(begin);
            var normal = result.Normal.Where(exit => Evaluator.FaultOn(exit) is not { IsExplicit: false });

            // A member that only throws is not written yet. A report takes effect where it returns, and with the answer that it names.
            var reports = Evaluator.IsDisposal(method) ? null : context.Contracts.For(method).ReportsReceiver;
            var exits = result.Normal.Count == 0 ? []
                : reports is { When: var when } ? normal.Where(exit => when is null || exit.Get(Variable.Result(run.Frame)) is not { } answer || Assumptions.Decide(exit, answer) != !when).ToList()
                : normal.Concat(result.Thrown.Where(exit => exit.Thrown.IsExplicit || context.Options.AllExceptions).Select(exit => exit.State)).ToList();
            foreach (var member in members)
                results[member] = Evaluator.IsDisposal(method) && exits.Any(exit => run.Evaluator.IsFilled(exit, member)) ? Discharge.Sometimes : Judge(type, method, member, exits);
            return exits.All(exit => members.All(member => IsDischarged(exit, member)));
        }
    }

    private bool HasBody(IMethodSymbol method) =>
        method.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax(context.CancellationToken) is { } syntax && Graphs.BodyOf(syntax) is not null;

    private Discharge Judge(INamedTypeSymbol type, IMethodSymbol method, ISymbol member, List<State> exits)
    {
        if (exits.Count == 0)
            return Discharge.Always;
        var open = exits.Where(e => !IsDischarged(e, member) && !IsBlurred(e, member)).ToArray();
        if (open.Length == 0)
            return Discharge.Always;
        var closed = exits.Where(e => IsDischarged(e, member)).ToArray();
        if (closed.Length == 0)
            return Discharge.Never;
        return open.All(o => IsExcused(type, method, member, o, closed)) ? Discharge.Always : Discharge.Sometimes;
    }

    /// <summary>Paths were joined on which the member's copies are discharged and on which they are still to come: that says nothing.</summary>
    private static bool IsBlurred(State exit, ISymbol member) =>
        exit.Copies.Where(copy => SymbolEqualityComparer.Default.Equals(copy.Site.Symbol, member)).ToArray() is var contents && contents.All(copy => copy.IsImprecise || copy.IsDischarged) &&
        contents.Any(copy => copy.IsImprecise) && contents.Any(copy => (copy.Site.Portion != MemoryPortion.None && copy.HasReport) || (copy.Release & ReleaseStates.Released) != 0);

    private bool IsDischarged(State exit, ISymbol member)
    {
        // An entry that something else keeps, `_last = _batch[^1];`, is discharged with its copy.
        var contents = exit.Copies.Where(c => c is { Whole: 0, Site: { Kind: SiteKind.OwnedField, IsAnothers: false } } && SymbolEqualityComparer.Default.Equals(c.Site.Symbol, member)).ToArray();
        var value = exit.Get(Variable.Of(Value.This, member));
        var isDischarged = contents.Length == 0
            ? value is not null
            : contents.All(c => (half?.Invoke(c) ?? c.IsDischarged) || IsOwnedByAnother(exit, c));
        return isDischarged || IsEmptyRing(exit, member);
    }

    /// <summary>It was put where another owner keeps its own: <c>_pool.Free.Push(_batch);</c>.</summary>
    private bool IsOwnedByAnother(State exit, CopyObject copy)
    {
        return exit.Variables.Any(v => v.Key is { IsMember: true, Member: ISymbol member } && !Value.This.Equals(v.Key.Instance) && context.Contracts.For(member).Owns is not null &&
                                       (IsIt(v.Value) || exit.Object<ContainerObject>(v.Value) is { } collection && collection.AllItems.Any(IsIt)));

        bool IsIt(Value held) => held is ReferenceValue reference && reference.Id == copy.Id;
    }

    /// <summary>No slot of the ring is in use any more: <c>while (_count > 0) Pop();</c>, <c>while (_head != _tail) Pop();</c>.</summary>
    private bool IsEmptyRing(State exit, ISymbol member) =>
        context.Contracts.FillFields.RingEndsOf(member) is { } ends && HaveMet(exit, ends) ||
        context.Contracts.FillFields.RingCounterOf(member) is { } counter && Assumptions.Bounds(exit, Now(exit, counter)).Maximum <= 0 && (!Now(exit, counter).Equals(Value.Zero) || IsDrained(exit, member));

    /// <summary>Setting the number back to zero empties no slot by itself: a loop has done so before.</summary>
    private static bool IsDrained(State exit, ISymbol ring) =>
        exit.Get(Variable.Of(Value.This, ring)) is not null && ring.ContainingType.DeclaringSyntaxReferences.Any(declaration => declaration.GetSyntax().DescendantNodes().Any(node => node is WhileStatementSyntax or DoStatementSyntax));

    private static bool HaveMet(State exit, RingEnds ends)
    {
        var (head, tail) = (Now(exit, ends.Head), Now(exit, ends.Tail));
        return Assumptions.Decide(exit, new TermValue(TermKind.Equal, null, head, tail)) == true || Assumptions.Decide(exit, new TermValue(TermKind.Equal, null, tail, head)) == true ||
               Assumptions.Decide(exit, new TermValue(TermKind.Less, null, head, tail)) == false;
    }

    private static Value Now(State exit, ISymbol member) => exit.Get(Variable.Of(Value.This, member)) ?? new TermValue(TermKind.Member, member, Value.This);
}
