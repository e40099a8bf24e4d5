using MemTrace.Analyzers.Contracts;
using MemTrace.CodeFixes.Checking;
using MemTrace.CodeFixes.Counting;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Tool.Fixing;

/// <summary>Tells to which total each count goes that a run of fixes has written. It compares the files before and after.</summary>
internal static class NewCounts
{
    private const string DefaultTrace = $"{nameof(MemoryTrace)}.{nameof(MemoryTrace.Default)}";

    /// <summary>A line for each total, and a warning if the solution's own root does not see them all.</summary>
    public static async Task<List<string>> DescribeAsync(Solution loaded, Solution edited, IEnumerable<Document> files)
    {
        List<Count> added = [];
        foreach (var file in files)
        {
            var old = await CountsInAsync(loaded.GetDocument(file.Id)!);
            var before = await loaded.GetProject(file.Project.Id)!.GetCompilationAsync();
            // A counter that a fix declares is named with its gauge, or as unread.
            added.AddRange(
                (await CountsInAsync(file)).Where(count => !old.Remove(count) && !count.IsInCounterNewTo(before!))
            );
        }

        List<string> lines =
        [
            .. from count in added.Distinct()
            group count.Subject by count.Total into total
            select $"Counted in {total.Key}: {string.Join(", ", total)}",
            .. from count in added.Distinct()
            where count.OutlivesDispose
            select $"'{count.Subject}' stays in the trace after 'Dispose', until the garbage collector frees it.",
        ];
        if (
            added.Exists(count => count.Total.Contains(DefaultTrace)) && await OwnRoots.WarningAsync(edited) is { } root
        )
            lines.Add(root);
        return lines;
    }

    private static async Task<List<Count>> CountsInAsync(Document document)
    {
        var file = (await AnalyzedDocument.OfAsync(document, default))!;
        return
        [
            .. from code in file.Root.DescendantNodes()
            where code is InvocationExpressionSyntax or AssignmentExpressionSyntax
            let owner = code.FirstAncestorOrSelf<TypeDeclarationSyntax>(type =>
                type.Identifier.ValueText is not ""
            )?.Identifier.ValueText
                ?? document.Name
            let count = CountAt(file.Model.GetOperation(code), owner, file.Contracts)
            where count is not null
            select count,
        ];
    }

    private static Count? CountAt(IOperation? code, string owner, MemoryContracts contracts)
    {
        return code switch
        {
            IInvocationOperation
            {
                TargetMethod.Name: TraceMembers.Gauge or TraceMembers.Watch,
                Instance: IInvocationOperation
                {
                    Instance: { } parent,
                    Arguments: [{ Value.ConstantValue.Value: string node }]
                } child,
            } when TraceMembers.IsTrace(child.Type) => new(node, NameOf(parent.Syntax))
            {
                OutlivesDispose = OutlivesDispose((IInvocationOperation)code),
            },
            IInvocationOperation call when contracts.For(call.TargetMethod).Reports => new(
                owner,
                NameOf(TargetOf(call))
            ),
            not null when NumberUpdate.Of(code.Syntax) is { } update => InCounter(
                code.SemanticModel!.GetSymbolInfo(update.Target).Symbol
            ),
            _ => null,
        };

        Count? InCounter(ISymbol? counter) =>
            counter is IFieldSymbol or IPropertySymbol && contracts.For(counter).Counts
                ? new(
                    owner,
                    $"'{counter.ContainingType.Name}.{counter.Name}'",
                    counter.OriginalDefinition.GetDocumentationCommentId()
                )
                : null;

        static string NameOf(SyntaxNode total) =>
            $"{total}".EndsWith(DefaultTrace, StringComparison.Ordinal) ? DefaultTrace : $"'{total}'";
    }

    /// <summary>A disposable object registers itself or one of its values, and keeps no registration that it could end.</summary>
    private static bool OutlivesDispose(IInvocationOperation call)
    {
        var isEnded = call.Parent is IAssignmentOperation && !TraceMembers.IsWatchOfValue(call.TargetMethod);
        var isOfStaticField = call.Arguments[0].Value.Syntax is TypeOfExpressionSyntax;
        return !isEnded
            && !isOfStaticField
            && call.SemanticModel!.GetEnclosingSymbol(call.Syntax.SpanStart) is { } member
            && RegistrationEnd.IsDue(member);
    }

    /// <summary>The receiver of <c>trace.Add(n)</c> and of <c>trace?.Add(n)</c>, or else the method.</summary>
    private static SyntaxNode TargetOf(IInvocationOperation call) =>
        call.Instance is { IsImplicit: false } or IConditionalAccessInstanceOperation
            ? call.Instance.Syntax
            : ((InvocationExpressionSyntax)call.Syntax).Expression;

    /// <param name="Subject">The node or the class.</param>
    /// <param name="Total">The trace, budget or counter, as the class names it.</param>
    /// <param name="Counter">The documentation ID of that counter, or null.</param>
    private sealed record Count(string Subject, string Total, string? Counter = null)
    {
        public bool OutlivesDispose { get; init; }

        public bool IsInCounterNewTo(Compilation project) =>
            Counter is not null && DocumentationCommentId.GetFirstSymbolForDeclarationId(Counter, project) is null;
    }
}
