using MemTrace.Analyzers;
using MemTrace.Analyzers.Common;
using MemTrace.CodeFixes.Checking;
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
        List<AnalyzedDocument> files =
        [
            .. callees
                .Prepend(member)
                .Select(code => code.SyntaxTree)
                .Distinct()
                .Select(fault.Source.Beside)
                .OfType<AnalyzedDocument>(),
        ];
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
                || (number.StoredIn is { } slot && !EntersStatistic(number) && _slots.IsShared(slot))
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
    public Number? OtherReader => _uses.Find(number => number.Use == NumberUse.Inspected || EntersStatistic(number));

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

    private bool IsOrigin(Number number) => Origins.Exists(origin => origin.Number == number);

    /// <summary>A statistic is a field that sums up amounts, and from which no subtraction gets its own.</summary>
    private bool EntersStatistic(Number number) =>
        number.StoredIn is IFieldSymbol or IPropertySymbol
        && NumberUpdate.With(number.Code) is not null
        && !_flow.From([number]).Exists(later => later.Use == NumberUse.Subtraction);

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
        var origins = computed.FindAll(origin => added.Exists(origin.HasSameText));

        // A sum that a loop has computed stands for its terms.
        var sums = origins.FindAll(origin => origin.Number.ReadFrom is ILocalSymbol);
        return sums is [] ? origins : sums;
    }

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
