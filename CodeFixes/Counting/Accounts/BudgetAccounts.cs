using MemTrace.Analyzers.Common;
using MemTrace.CodeFixes.Releasing;
using MemTrace.CodeFixes.Reporters;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Counting;

/// <summary>Finds the accounts of traces and budgets.</summary>
internal static class BudgetAccounts
{
    /// <summary>The account that a call changes. Null if a fix cannot tell all of its updates, or cannot write them.</summary>
    public static TraceAccount? Of(Fault fault, AmountCall call)
    {
        // A call with a variable category may change any category.
        var isKnown =
            call.Category == Category.None
            || CallsOf(fault, call.Budget).TrueForAll(other => other.Category is not null);
        return isKnown
            ? Of(fault, call.Budget, NumberRelease.ReceiverOf(call.Node), call.Method, call.Category!)
            : null;
    }

    /// <summary>The accounts of a budget in scope: those that the class uses, or else those that it could use.</summary>
    public static IEnumerable<TraceAccount> Of(Fault fault, Reporter reporter)
    {
        if (AmountMethod.Of(fault, reporter.Method) is not { Adds: true } report)
            return [];

        var used = CallsOf(fault, reporter.Trace).ConvertAll(call => call.Category);
        var categories =
            used is [] ? Category.ChoicesFor(fault, report)
            : used.Contains(null) ? []
            : used.OfType<Category>();
        return categories
            .Select(AccountOf)
            .OfType<TraceAccount>()
            .DefaultIfEmpty(AccountOf(Category.None))
            .OfType<TraceAccount>();

        TraceAccount? AccountOf(Category category) => Of(fault, reporter.Trace, reporter.Receiver, report, category);
    }

    /// <summary>A budget of the user that all members of the class can reach, or null. Its limit would never see a new counter.</summary>
    public static string? BudgetOfClass(Fault fault) =>
        new ReporterSearch(fault, fault.Acquisition.SpanStart)
            .Budgets()
            .Where(budget => budget.Method.ContainingNamespace.ToDisplayString() != nameof(MemTrace))
            .FirstOrDefault(budget => Accounts.IsOfType(fault, budget.Trace, fault.Acquisition))
            ?.Trace.Text
        ?? MeterOfClass(fault);

    /// <summary>In a class with a budget, only a person may choose a new counter.</summary>
    public static FixProposal OnlyWithoutBudget(Fault fault, FixProposal newCounter)
    {
        if (BudgetOfClass(fault) is not { } budget)
            return newCounter;

        if (
            !new ReporterSearch(fault, fault.Acquisition.SpanStart)
                .Budgets()
                .SelectMany(reporter => Of(fault, reporter))
                .Any()
        )
            fault.Refuse(
                $"the fix cannot tell with which methods and arguments to charge and release '{budget}'. Count the bytes there by hand."
            );
        return newCounter with { NeedsReview = true };
    }

    /// <summary>An object of the class that has a counter and no bytes of its own, so that it counts for those who call it.</summary>
    private static string? MeterOfClass(Fault fault) =>
        (
            from call in fault.Type.DescendantNodes().OfType<InvocationExpressionSyntax>()
            let receiver = TraceIdentities.ReceiverOf(call)
            where
                receiver is not (null or ThisExpressionSyntax)
                && fault.TypeOf(receiver) is { } type
                && IsMeter(fault, type)
            select $"{receiver}"
        ).FirstOrDefault();

    private static bool IsMeter(Fault fault, ITypeSymbol type) =>
        type.IsInSource()
        && type.GetMembers().Any(member => Accounts.IsCounter(fault, member))
        && type.GetMembers()
            .OfType<IFieldSymbol>()
            .All(part => part.Type.IsUnmanagedType || part.Type.Name is nameof(Object) or nameof(String) or "Lock");

    private static List<AmountCall> CallsOf(Fault fault, TraceName budget) =>
        AmountCall.AllIn(fault).FindAll(call => call.Budget == budget);

    /// <summary>Null if it is not clear which methods add and subtract in the category.</summary>
    private static TraceAccount? Of(
        Fault fault,
        TraceName budget,
        string receiver,
        AmountMethod known,
        Category category
    )
    {
        var methods = AmountMethod.AllOf(fault, known.Symbol.ReceiverType ?? known.Symbol.ContainingType);
        var (reports, releases) = (Fitting(method => method.Adds), Fitting(method => method.Releases));
        var isReleaseUnclear = releases.Count != 1 && methods.Exists(method => method.Releases);
        if (reports is not [var report] || isReleaseUnclear)
            return null;

        // The two methods of a class that counts for itself have no receiver that they could share.
        var name = category.In(receiver is "" or "this." ? new(report.Symbol.Name) : budget);
        return new(name, receiver, report.Symbol.Name, releases.FirstOrDefault()?.Symbol.Name)
        {
            ReportArguments = category.ArgumentsFor(report)!,
            ReleaseArguments = releases is [var release] ? category.ArgumentsFor(release)! : Category.Amount,
        };

        List<AmountMethod> Fitting(Func<AmountMethod, bool> hasRole) =>
            [
                .. (hasRole(known) ? [known] : methods.Where(hasRole))
                    .Where(method => category.ArgumentsFor(method) is not null)
                    .GroupBy(method => method.Symbol.Name, (_, overloads) => overloads.First()),
            ];
    }
}
