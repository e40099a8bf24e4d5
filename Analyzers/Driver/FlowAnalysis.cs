using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Ir;
using MemTrace.Analyzers.Lowering;
using MemTrace.Analyzers.Rules;
using MemTrace.Analyzers.Verdicts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Driver;

/// <summary>The way in: from a group of files to its findings.</summary>
internal static class FlowAnalysis
{
    private static readonly ConditionalWeakTable<MemoryContracts, TypeShapes> s_shapes = new();

    public static ImmutableArray<Finding> Analyze(
        FileGroup group,
        MemoryContracts contracts,
        FlowOptions options,
        CancellationToken cancellationToken
    )
    {
        if (!contracts.HasOwningBases && !group.Files.Any(file => contracts.MayMatter(file.Root)))
            return [];
        var context = new LoweringContext(
            group.Files[0].Model.Compilation,
            contracts,
            s_shapes.GetValue(contracts, key => new(key)),
            cancellationToken
        );
        foreach (var file in group.Files)
            context.Use(file.Model);
        var members = new MemberChecks(context, options.AllExceptions);
        foreach (var method in group.Files.SelectMany(file => Candidates.Members(file, context)))
            members.Check(method);
        var verdicts = members
            .Finish()
            .ConvertAll(found =>
                (found.Verdict, Type: found.Check.Method.ContainingType, Check: (MemberCheck?)found.Check)
            );
        foreach (var type in Candidates.Owners(group, context))
        {
            if (
                Failures.Catch(SourceSite.Of(type)!, () =>
                    verdicts.AddRange(
                        new OwnerCheck(context, type, members.Options)
                            .Check()
                            .Select(verdict => (verdict, type, (MemberCheck?)null))
                    )
                ) is
                { } failure
            )
                verdicts.Add((failure, type, null));
        }

        var findings = new List<(Verdict Verdict, MemberCheck? Check)>();
        foreach (
            var ofType in verdicts.GroupBy(
                found => found.Type,
                (IEqualityComparer<INamedTypeSymbol>)SymbolEqualityComparer.Default
            )
        )
        {
            var history = new OwnerHistory(context, ofType.Key, members.Options);
            foreach (var (verdict, type, check) in ofType)
            {
                var settled = verdict;
                if (verdict.NeedsHistory && context.Fields.OwnedBy(type).Count > 0)
                    Failures.Catch(verdict.Site, () =>
                        settled = history.Settle(verdict) ?? (check?.Nested is null ? null : verdict)
                    );
                if (settled is not null)
                    findings.Add((settled, check));
            }
        }

        // A copy with a fault needs no note that something else about it is undecided.
        var faulty = new HashSet<Site?>(
            findings
                .Where(found => found.Verdict is { Doubt: null, IsSuggestion: false })
                .SelectMany(found => new[] { found.Verdict.Origin?.Source.Site, found.Verdict.Site })
                .Where(site => site is not null)
        );
        var errors = new Dictionary<SyntaxNode, bool>();
        return
        [
            .. findings
                .Where(found =>
                    found.Verdict.Doubt is null
                    || !(faulty.Contains(found.Verdict.Origin?.Source.Site) || faulty.Contains(found.Verdict.Site))
                )
                .Select(found =>
                    FindingBuilder.Create(found.Verdict, found.Check?.Nested?.Symbol ?? found.Check?.Method)
                )
                .GroupBy(finding =>
                    (
                        finding.Kind <= FindingKind.PartlyReported ? 0 : finding.Kind,
                        finding.Location,
                        finding.Kind == FindingKind.Undecided ? finding.Path.FirstOrDefault() : default
                    )
                )
                .Select(same => same.First())
                .Where(finding => !HasErrors(finding.Location)),
        ];

        bool HasErrors(Location location)
        {
            var root = location.SourceTree!.GetRoot(cancellationToken);
            var member = root.FindNode(location.SourceSpan)
                .AncestorsAndSelf()
                .FirstOrDefault(node => node is MemberDeclarationSyntax and not GlobalStatementSyntax)
                ?? root;
            return errors.TryGetValue(member, out var known)
                ? known
                : errors[member] =
                    member.ContainsDiagnostics && member.GetDiagnostics().Any(IsError)
                    || context
                        .ModelOf(member.SyntaxTree)
                        .GetMethodBodyDiagnostics(member.Span, cancellationToken)
                        .Any(IsError);
        }

        static bool IsError(Diagnostic diagnostic) => diagnostic.DefaultSeverity == DiagnosticSeverity.Error;
    }
}

/// <summary>What a project configures.</summary>
/// <param name="AllExceptions">Any call may throw (<c>memtrace.exceptions = all</c>).</param>
internal sealed record FlowOptions(bool AllExceptions)
{
    public static readonly FlowOptions Default = new(AllExceptions: false);
}
