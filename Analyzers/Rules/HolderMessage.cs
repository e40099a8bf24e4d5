using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Findings.Driver;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Rules;

/// <summary>The words of a finding about a holder or a collection of buffers.</summary>
internal static class HolderMessage
{
    public static string NameOf(Holder holder) =>
        holder.Kind switch
        {
            HolderKind.Field => $"'{MemberWords.Of(holder.Symbol)}'",
            HolderKind.Task => $"A task of '{MemberWords.Of(holder.Symbol)}'",
            HolderKind.Await when holder.Stores[0].Syntax is YieldStatementSyntax =>
                $"A yield in '{MemberWords.Of(holder.Symbol)}'",
            HolderKind.Await => $"An await in '{MemberWords.Of(holder.Symbol)}'",
            HolderKind.Buffer => $"A local buffer of '{MemberWords.Of(holder.Symbol)}'",
            HolderKind.Parameter => $"A collection that is passed to '{MemberWords.Of(holder.Symbol)}'",
            HolderKind.Reply => $"A reply of '{MemberWords.Of(holder.Symbol)}'",
            _ => $"Code behind '{MemberWords.Of(holder.Symbol)}'",
        };

    public static string ReasonOf(StoreVerdict verdict) => ReasonOf(verdict, place => place);

    public static object[] Arguments(CollectionFinding finding) =>
        [MemberWords.Of(finding.Collection.Symbol), finding.Collection.TypeName, AdviceAbout(finding.Orphans)];

    /// <param name="finding">The finding.</param>
    /// <param name="move">Gives today's place of some code, whose line the message names.</param>
    public static object[] Arguments(HolderFinding finding, Func<Location, Location> move)
    {
        var (holder, store) = finding;
        var bytes = $"{(store.IsCopy ? "a copy of bytes" : "bytes")} from '{MemberWords.Of(store.Source)}'";
        var place = holder.Kind is HolderKind.Field or HolderKind.Buffer
            ? $" (stored {(store.IsKey ? "as a key " : "")}by {Quote(store.Syntax, move)})"
            : "";
        var reason = ReasonOf(store.Verdict, move);
        return holder switch
        {
            { IsLate: true } => ArgumentsOfLateCount(holder, store, move),
            { State: HolderState.Uncounted } =>
            [
                NameOf(holder),
                bytes + place,
                reason,
                HowToCount(holder.Kind, store.Verdict) + AdviceAbout(finding.Orphans),
            ],
            { IsLimit: true } =>
            [
                $"bytes from '{holder.Lender}'",
                $" at {Quote(store.Syntax, move)}: {reason}. Holders behind that place are not checked",
                "Add [LendsMemory] to a member that returns these bytes there, or set MemTraceBufferCollections. Then suppress MT5002 here",
            ],
            { Kind: HolderKind.Unchecked } =>
            [
                $"The holders of {bytes}",
                ": " + reason,
                "Check by hand where the bytes are kept, and suppress this finding",
            ],
            _ =>
            [
                NameOf(holder),
                $": it may keep {bytes}{place}, but {reason}",
                $"{HowToCount(holder.Kind)}, or suppress MT1010 here to accept this holder{HowToFollow(store.Verdict)}",
            ],
        };
    }

    private static object[] ArgumentsOfLateCount(Holder holder, HolderStore store, Func<Location, Location> move)
    {
        var source = MemberWords.Of(store.Source);
        var count = store.Verdict.Evidence is { } late ? $" by {Quote(late, move)}" : "";
        return holder.Kind == HolderKind.Field
            ?
            [
                $"A copy from '{source}' (stored by {Quote(store.Syntax, move)}) waits in {NameOf(holder)}",
                count,
                "Count the copy before it is stored, so that its owner only has to release it",
            ]
            :
            [
                $"A value from '{source}' is held across this await",
                count,
                "Count it before the await, or get it from the cache afterwards",
            ];
    }

    private static string HowToFollow(StoreVerdict verdict) =>
        verdict.UnfollowedAssembly is { } assembly
            ? $". If '{assembly}' is one of your projects, a build with MemTraceFollowReferences reads that step"
            : "";

    private static string HowToCount(HolderKind kind, StoreVerdict verdict) =>
        verdict switch
        {
            { Reason: StoreJudge.RefusalIgnored } =>
                "Test the result of the count, and do not keep the bytes after a refusal",
            { UnannotatedAmount: { } amount } =>
                $"If that is a budget, add [ReportsMemory] to its parameter '{amount.Name}'. Otherwise, count the bytes in a [CountsMemory] counter or a trace",
            _ => HowToCount(kind),
        };

    private static string HowToCount(HolderKind kind) =>
        kind switch
        {
            HolderKind.Field or HolderKind.Parameter =>
                "Add their size to a [CountsMemory] counter or a trace at the store, and subtract it at each removal",
            HolderKind.Buffer =>
                "Add their size to a [CountsMemory] counter or a trace at each write, and subtract the sum after the last use of the buffer",
            _ => "Add their size to a [CountsMemory] counter or a trace before it starts, and subtract it when it ends",
        };

    private static string AdviceAbout(IReadOnlyList<string> orphans) =>
        orphans.Count > 0
            ? $". The baseline accepts '{string.Join("' and '", orphans)}', which the code no longer has. After a rename, run 'memtrace check --write-baseline'"
            : "";

    private static string ReasonOf(StoreVerdict verdict, Func<Location, Location> move) =>
        verdict.Evidence is { } evidence ? $"{verdict.Reason} ({Quote(evidence, move)})" : verdict.Reason;

    private static string Quote(SyntaxNode code, Func<Location, Location> move) =>
        $"'{PathWords.Short(code)}' at {LineOf(move(code.GetLocation()))}";

    public static string LineOf(Location code)
    {
        var place = code.GetMappedLineSpan();
        return $"{place.Path.Split('/', '\\')[^1]}:{place.StartLinePosition.Line + 1}";
    }
}
