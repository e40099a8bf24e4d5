using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Findings.Driver;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Flows;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using MemTrace.Analyzers.Paths.Members;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Tool.Verdicts;

/// <summary>A place that acquires a copy, before it has a verdict.</summary>
/// <param name="Site">The call or parameter.</param>
/// <param name="Subject">The same in words.</param>
/// <param name="Member">The member that has it.</param>
internal sealed record FoundPlace(SourceSite Site, string Subject, IMethodSymbol Member);

/// <summary>
/// Finds the places that acquire a copy. It reads every member, not only those that the analysis has picked or reached, so that
/// a place which the analysis has missed cannot count as clean.
/// </summary>
internal sealed class PlaceFinder(MemberChecks members)
{
    private LoweringContext Context => members.Context;

    public static string SubjectOf(Acquisition source) =>
        source.Kind == AcquisitionKind.Parameter ? $"The copy in '{source.Name}'" : CopyFrom(source.Name);

    /// <summary>A place may come more than once: each constructor has the initializers, and each exit has the <c>finally</c> block.</summary>
    public IEnumerable<FoundPlace> In(FileGroup group) =>
        group
            .Files.SelectMany(file => file.Root.DescendantNodes(MayHaveMembers).OfType<MemberDeclarationSyntax>())
            .SelectMany(Context.Index.MethodsOf)
            .Distinct<IMethodSymbol>(SymbolEqualityComparer.Default)
            .SelectMany(In);

    private static bool MayHaveMembers(SyntaxNode node) =>
        node is CompilationUnitSyntax or BaseNamespaceDeclarationSyntax or TypeDeclarationSyntax;

    private static string CopyFrom(string member) => $"The copy from '{member}'";

    private IEnumerable<FoundPlace> In(IMethodSymbol method)
    {
        List<FoundPlace>? lowered = null;
        Failures.Catch(EntryBuilder.SiteOf(method), () =>
            lowered = Context.Callees.Lower(method) is { } member ? [.. InCode(member)] : null
        );
        return lowered ?? InSyntax(method);
    }

    private IEnumerable<FoundPlace> InCode(MemberLowering member)
    {
        // The entry functions acquire the copies of the parameters that have [OwnsMemory].
        var (method, bodies) = (member.Method, member.Functions.ToList());
        var entries = member.Nested.Prepend(null).Select(nested => EntryBuilder.For(Context, method, nested));
        foreach (var instruction in bodies.Concat(entries).SelectMany(code => CallTree.Reachable(code, _ => false)))
        {
            if (
                instruction is
                { Op: OpCode.Acquire, Data: Acquisition { Loan: Loan.None, Site: SourceSite site } source }
            )
                yield return new(site, SubjectOf(source), method);
        }

        foreach (var instruction in bodies.SelectMany(code => CallTree.Reachable(code, _ => false)))
        {
            if (
                instruction is { Op: OpCode.Call, Data: MethodCallee callee, Site: SourceSite call }
                && LeavesCopy(callee, method)
            )
                yield return new(call, CopyFrom(callee.Name), method);
        }
    }

    /// <summary>Whether a member without attributes leaves a new copy to its caller.</summary>
    private bool LeavesCopy(MethodCallee callee, IMethodSymbol caller)
    {
        if (!callee.IsFollowable || !callee.Has(CalleeTraits.MakesCopies) || callee.Body is not { } body)
            return false;

        // What a member keeps in its own object is a place of that member, unless the analysis follows it in the caller.
        var made = Context.Flows.Of(body, FlowStart.NewCopies);
        var reachesCaller =
            made.Has(Effect.Returns | Effect.Invokes)
            || made.Holders.Keys.Any(argument => argument > 0 || callee.Method.IsStatic);
        return (reachesCaller || Context.Inferred.Members.Contains(caller))
            && members.OptionsFor(callee.Method.ContainingType).LeavesCopies(callee);
    }

    /// <summary>For a member that cannot be lowered, such as one with compiler errors.</summary>
    private IEnumerable<FoundPlace> InSyntax(IMethodSymbol method)
    {
        if (Context.Callees.DeclarationOf(method) is not { } declaration)
            return [];

        var isConstructor = method.MethodKind is MethodKind.Constructor or MethodKind.StaticConstructor;
        IEnumerable<SyntaxNode> roots = [declaration, .. isConstructor ? MemberLowering.InitializersOf(method) : []];
        return from root in roots
            from node in root.DescendantNodes(inner =>
                inner == root || inner is GlobalStatementSyntax or not MemberDeclarationSyntax
            )
            let used = MemberUsedBy(node)
            where used is not null && MayReturnCopy(used)
            select new FoundPlace(SourceSite.Of(node), CopyFrom(MemberWords.Of(used)), method);
    }

    /// <summary>A call with a wrong argument has only candidates.</summary>
    private ISymbol? MemberUsedBy(SyntaxNode node)
    {
        var isCall = node is InvocationExpressionSyntax or BaseObjectCreationExpressionSyntax;
        if (!isCall && node is not (IdentifierNameSyntax or ElementAccessExpressionSyntax))
            return null;
        var info = Context.ModelOf(node.SyntaxTree).GetSymbolInfo(node);
        var symbol = info.Symbol ?? info.CandidateSymbols.FirstOrDefault();
        return isCall || symbol is IPropertySymbol ? symbol : null;
    }

    private bool MayReturnCopy(ISymbol member)
    {
        var contract = Context.Contracts.For(member);
        return contract.Tracks is not null
            || contract.Parameters.Any(parameter => parameter.Tracks is not null)
            || (member is IMethodSymbol method && Context.Inferred.Producers.Contains(method.Definition()));
    }
}
