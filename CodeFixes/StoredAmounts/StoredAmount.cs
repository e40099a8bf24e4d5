using MemTrace.Analyzers;
using MemTrace.Analyzers.Common;
using MemTrace.CodeFixes.Editing;
using MemTrace.CodeFixes.Reporters;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.StoredAmounts;

/// <summary>A number that is computed from a copy, added to a trace, and stored so that other code can subtract it.</summary>
/// <example>
/// <code>
/// var work = new Work(entries, entries.DanglingBytes); // the origin
/// trace.Add(work.Bytes);                               // the addition
/// trace.Subtract(_waiting.Dequeue().Bytes);            // a subtraction, on the apply thread
/// </code>
/// </example>
internal sealed class StoredAmount
{
    /// <summary>Each file must be bound. A slot that more of them can reach counts as one that is out of sight.</summary>
    private const int MaximumFiles = 50;

    private readonly Fault _fault;
    private readonly NumberFlow _flow;
    private readonly SlotVisibility _slots;
    private readonly List<Number> _uses;

    private StoredAmount(Fault fault, ITypeSymbol copyType, IEnumerable<SyntaxTree> otherFiles)
    {
        (_fault, CopyType) = (fault, copyType);
        var member = Bodies.Member(fault.Acquisition);
        var callees = CalleesOf(member);
        var files = fault.Source.WithFiles(callees.Select(code => code.SyntaxTree).Concat(otherFiles));
        _flow = new(files, fault.CancellationToken);
        Origins = OriginsIn([member], IsOfFinding) is [_, ..] own ? own : OriginsIn(callees, IsOfFinding);
        Origins.AddRange(OtherProducers());
        _uses = _flow.From(Origins.Select(origin => origin.Number));
        _slots = new(files, isUsedOnlyInSolution: Subtractions is [_, ..], fault.CancellationToken);

        bool IsOfFinding(ExpressionSyntax copy) => !member.Contains(copy) || fault.Calls.Mentions(copy);
    }

    public ITypeSymbol CopyType { get; }

    /// <summary>The expressions that compute the amount, also for the other copies that share its subtraction.</summary>
    private List<Origin> Origins { get; }

    public List<Number> Additions => _uses.FindAll(number => number.Use == NumberUse.Addition);

    /// <summary>Those that are in sight.</summary>
    public List<Number> Subtractions => _uses.FindAll(number => number.Use == NumberUse.Subtraction);

    /// <summary>Whether code that is out of sight may subtract it.</summary>
    public bool MayBeSubtractedElsewhere =>
        Carriers.Exists(number =>
            number.Use == NumberUse.Unknown || (number.StoredIn is { } slot && HasUnseenReads(slot))
        );

    /// <summary>Whether the updates that get the amount get no other number.</summary>
    public bool HasOwnUpdates =>
        InputsOfUpdates.TrueForAll(number =>
            IsOrigin(number)
            || NumberFlow.IsZero(number.Code)
            || (_flow.Inputs(number).Any() && (number.ReadFrom is not { } slot || !_slots.IsShared(slot)))
        );

    /// <summary>Null if the member of the finding subtracts its amount itself, or nothing does.</summary>
    public static StoredAmount? Of(Fault fault)
    {
        var type = ReportingStatements.NamedPlace(fault)?.Type ?? (fault.Value is { } copy ? fault.TypeOf(copy) : null);
        if (type is null)
            return null;

        // Each further file can lead the amount to a further slot.
        List<SyntaxTree> files = [];
        var amount = new StoredAmount(fault, type, files);
        while (amount.UnreadFiles().Except(files).ToList() is [_, ..] more && files.Count + more.Count <= MaximumFiles)
        {
            files.AddRange(more);
            amount = new(fault, type, files);
        }

        return amount.IsSubtractedLater ? amount : null;
    }

    /// <summary>Those whose value reaches a use.</summary>
    public IEnumerable<Origin> OriginsOf(Number use) =>
        Origins.Where(origin => _flow.From([origin.Number]).Contains(use));

    /// <summary>The numbers that get the amount while it can still be subtracted. It could not be subtracted from a statistic.</summary>
    private List<Number> Carriers =>
        Graphs
            .Closure(Origins.Select(origin => origin.Number), number =>
                _flow.Outputs(number).Where(_ => !EntersStatistic(number))
            )
            .FindAll(number => !EntersStatistic(number));

    /// <summary>The numbers that the updates are computed from, back to the origins.</summary>
    private List<Number> InputsOfUpdates =>
        Graphs.Closure(Additions.Concat(Subtractions), number => IsOrigin(number) ? [] : _flow.Inputs(number));

    private bool IsSubtractedLater =>
        Subtractions.Exists(number =>
            !_fault.Calls.Releases.Any(release => release.Argument?.Expression == number.Code)
        )
        || (
            MayBeSubtractedElsewhere
            && (Subtractions is [] || _uses.Exists(number => number.StoredIn is IFieldSymbol or IPropertySymbol))
        );

    private bool HasUnseenReads(ISymbol slot) => _slots.IsReadElsewhere(slot) || _flow.IsPassedByReference(slot);

    /// <summary>The files of the project that may read the amount, or give its updates another number.</summary>
    private IEnumerable<SyntaxTree> UnreadFiles()
    {
        var written = Carriers.Select(number => number.StoredIn).OfType<ISymbol>();
        var read = InputsOfUpdates
            .Where(number => !IsOrigin(number))
            .Select(number => number.ReadFrom)
            .OfType<ISymbol>();
        return written
            .Distinct(SymbolEqualityComparer.Default)
            .SelectMany(_slots.FilesThatRead)
            .Concat(read.Distinct(SymbolEqualityComparer.Default).SelectMany(_slots.FilesThatReach));
    }

    /// <summary>The amounts of other copies that the same code subtracts. That subtraction can only go for all of them.</summary>
    private List<Origin> OtherProducers()
    {
        var subtractions = _flow
            .From(Origins.Select(origin => origin.Number))
            .Where(number => number.Use == NumberUse.Subtraction);
        var subtracted = _flow.To(subtractions);
        var members = subtracted
            .Where(number => CopyOf(number) is not null && !IsOrigin(number))
            .Select(number => Bodies.Member(number.Code));
        return
        [
            .. from member in members.Distinct()
            let origins = OriginsIn([member], _ => true)
            from origin in origins
            where
                !IsOrigin(origin.Number)
                && origins.Exists(twin => twin.HasSameText(origin) && subtracted.Contains(twin.Number))
            select origin,
        ];
    }

    private bool IsOrigin(Number number) => Origins.Exists(origin => origin.Number == number);

    private bool IsSubtracted(Number number) =>
        _flow.From([number]).Exists(later => later.Use == NumberUse.Subtraction);

    /// <summary>A statistic, such as a sum or a maximum, is a field whose new value depends on its old one, and that nothing subtracts.</summary>
    private bool EntersStatistic(Number number) =>
        number.StoredIn is (IFieldSymbol or IPropertySymbol) and var total
        && (NumberUpdate.With(number.Code) is not null || ReadsItself(number, total))
        && !IsSubtracted(number);

    private bool ReadsItself(Number value, ISymbol field) =>
        _flow.All.Any(part => value.Code.Contains(part.Code) && SymbolFacts.Same(part.ReadFrom, field));

    /// <summary>The declarations that the member calls or creates. The one of a primary constructor is its whole type.</summary>
    private List<SyntaxNode> CalleesOf(SyntaxNode member) =>
        [
            .. from code in member.DescendantNodes().OfType<ExpressionSyntax>()
            let callee = _fault.SymbolOf(code)
            where callee is IMethodSymbol or IPropertySymbol && !SymbolFacts.Same(callee.ContainingType, CopyType)
            from declaration in callee.DeclaringSyntaxReferences
            select declaration.GetSyntax(_fault.CancellationToken),
        ];

    /// <summary>An expression that is written twice, once for the addition and once for the store, is two origins.</summary>
    private List<Origin> OriginsIn(List<SyntaxNode> declarations, Func<ExpressionSyntax, bool> isWanted)
    {
        var computed = (
            from number in _flow.All
            where declarations.Exists(declaration => declaration.Contains(number.Code))
            let copy = CopyOf(number)
            where copy is not null && isWanted(copy)
            select new Origin(number, copy)
        ).ToList();
        var added = computed.FindAll(origin =>
            _flow.From([origin.Number]).Exists(number => number.Use == NumberUse.Addition)
        );
        var origins = computed.FindAll(origin =>
            added.Exists(origin.HasSameText)
            && !added.Exists(outer => outer != origin && outer.Number.Code.Contains(origin.Number.Code))
        );

        // A number such as 'batch.Count' has many uses. Only a subtraction in sight shows that it stands for bytes there.
        if (origins.Exists(IsOtherProperty))
        {
            var subtracted = origins.FindAll(origin => IsSubtracted(origin.Number));
            return subtracted is [] ? [] : [.. subtracted.Union(added.Intersect(origins))];
        }

        // A sum that a loop has computed stands for its terms.
        var sums = origins.FindAll(origin => origin.Number.ReadFrom is ILocalSymbol);
        return sums is [] ? origins : sums;
    }

    private bool IsOtherProperty(Origin origin) =>
        origin.Copy.Parent == origin.Number.Code
        && origin.Number.File.Model.GetSymbolInfo(origin.Number.Code, _fault.CancellationToken).Symbol is { } member
        && _fault.Source.Contracts.For(member).Bytes is null;

    /// <summary>The copy that a number is computed from: in its own expression, or in the loop that has summed it up. Null if there is none.</summary>
    private ExpressionSyntax? CopyOf(Number number)
    {
        if (number.Code is not ExpressionSyntax || NumberFlow.IsComposite(number.Code))
            return null;
        IEnumerable<SyntaxNode> sources =
            number.ReadFrom is ILocalSymbol
                ? from term in _flow.Inputs(number)
                where NumberUpdate.With(term.Code) is not null
                from loop in term.Code.Ancestors()
                where
                    loop is CommonForEachStatementSyntax or ForStatementSyntax or WhileStatementSyntax
                    && !loop.Contains(number.Code)
                select loop
                : [number.Code];
        return sources
            .SelectMany(source => source.DescendantNodes().OfType<ExpressionSyntax>())
            .FirstOrDefault(part =>
                SymbolFacts.Same(number.File.Model.GetOperation(part, _fault.CancellationToken)?.Type, CopyType)
            );
    }
}

/// <param name="Number">The expression that computes the amount.</param>
/// <param name="Copy">The copy, as that code names it.</param>
internal sealed record Origin(Number Number, ExpressionSyntax Copy)
{
    public bool HasSameText(Origin other) => Number.Code.IsEquivalentTo(other.Number.Code, topLevel: false);
}
