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
    private readonly Fault _fault;
    private readonly NumberFlow _flow;
    private readonly SlotVisibility _slots;
    private readonly List<Number> _uses;

    private StoredAmount(Fault fault, ITypeSymbol copyType)
    {
        (_fault, CopyType) = (fault, copyType);
        var member = Bodies.Member(fault.Acquisition);
        var callees = CalleesOf(member);
        var files = fault.Source.WithFiles(callees.Select(code => code.SyntaxTree));
        _flow = new(files, fault.CancellationToken);
        _slots = new(files, fault.CancellationToken);
        Origins = OriginsIn([member]) is [_, ..] own ? own : OriginsIn(callees);
        _uses = _flow.From(Origins.Select(origin => origin.Number));
    }

    public ITypeSymbol CopyType { get; }

    /// <summary>The expressions that compute the amount.</summary>
    public List<Origin> Origins { get; }

    public List<Number> Additions => _uses.FindAll(number => number.Use == NumberUse.Addition);

    /// <summary>Those that are in sight.</summary>
    public List<Number> Subtractions => _uses.FindAll(number => number.Use == NumberUse.Subtraction);

    /// <summary>Whether code that is out of sight may subtract it. It could not do that with a statistic.</summary>
    public bool MayBeSubtractedElsewhere =>
        Graphs
            .Closure(Origins.Select(origin => origin.Number), number =>
                _flow.Outputs(number).Where(_ => !EntersStatistic(number))
            )
            .Exists(number =>
                number.Use == NumberUse.Unknown
                || (number.StoredIn is { } slot && !EntersStatistic(number) && HasUnseenReads(slot))
            );

    /// <summary>Whether the updates that get the amount get no other number.</summary>
    public bool HasOwnUpdates =>
        Graphs
            .Closure(Additions.Concat(Subtractions), number => IsOrigin(number) ? [] : _flow.Inputs(number))
            .TrueForAll(number =>
                IsOrigin(number)
                || NumberFlow.IsZero(number.Code)
                || (_flow.Inputs(number).Any() && (number.ReadFrom is not { } slot || !_slots.IsShared(slot)))
            );

    /// <summary>Code that reads the amount for another purpose than counting, or null.</summary>
    /// <remarks>Once a stored amount is seen to be subtracted, any use that leads to no subtraction is presumed to be such code.</remarks>
    public Number? OtherReader
    {
        get
        {
            var stores = _uses.FindAll(number => number.StoredIn is IFieldSymbol or IPropertySymbol);
            return _uses.Find(number => number.Use == NumberUse.Inspected || EntersStatistic(number))
                ?? (
                    stores.Exists(IsSubtracted)
                        ? _uses.Find(number => number.Use == NumberUse.Unknown)
                            ?? stores.Find(store => !IsSubtracted(store))
                        : null
                );
        }
    }

    /// <summary>Null if the member of the finding subtracts its amount itself, or nothing does.</summary>
    public static StoredAmount? Of(Fault fault)
    {
        var type = ReportingStatements.NamedPlace(fault)?.Type ?? (fault.Value is { } copy ? fault.TypeOf(copy) : null);
        return type is not null && new StoredAmount(fault, type) is { IsSubtractedLater: true } amount ? amount : null;
    }

    private bool IsSubtractedLater =>
        Subtractions.Exists(number =>
            !_fault.Calls.Releases.Any(release => release.Argument?.Expression == number.Code)
        )
        || (
            MayBeSubtractedElsewhere
            && (Subtractions is [] || _uses.Exists(number => number.StoredIn is IFieldSymbol or IPropertySymbol))
        );

    private bool HasUnseenReads(ISymbol slot) => _slots.IsShared(slot) || _flow.IsPassedByReference(slot);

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
    private List<Origin> OriginsIn(List<SyntaxNode> declarations)
    {
        var computed = (
            from number in _flow.All
            where declarations.Exists(declaration => declaration.Contains(number.Code))
            let copy = CopyOf(number)
            where copy is not null && (!Bodies.Member(_fault.Acquisition).Contains(copy) || _fault.Calls.Mentions(copy))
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
