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
    /// <summary>The content of an inferred field may move on to another field, which the next pass finds.</summary>
    private const int InferencePasses = 3;

    private static readonly ConditionalWeakTable<MemoryContracts, TypeShapes> s_shapes = new();

    public static GroupFindings Analyze(
        FileGroup group,
        MemoryContracts contracts,
        FlowOptions options,
        CancellationToken cancellationToken
    )
    {
        if (!contracts.HasOwningBases && !group.Files.Any(file => contracts.MayMatter(file.Root)))
            return GroupFindings.None;
        var context = new LoweringContext(
            group.Files[0].Model.Compilation,
            contracts,
            s_shapes.GetValue(contracts, key => new(key)),
            cancellationToken
        );
        foreach (var file in group.Files)
            context.Use(file.Model);
        for (var pass = 0; ; pass++)
        {
            var members = new MemberChecks(context, options.AllExceptions);
            var verdicts = GroupCheck.Run(group, context, members);
            if (pass == InferencePasses || FieldInference.Find(context, members, verdicts) is not [_, ..] owned)
                return new(Findings(verdicts, context), ReleasesOfKeptCopies(members));
            context = context.Owning(owned);
        }
    }

    private static ImmutableArray<Location> ReleasesOfKeptCopies(MemberChecks members) =>
        [
            .. members
                .All.SelectMany(check => check.Seen.KeptPaths)
                .Where(path => path.IsReleased)
                .Select(path => path.Copy.LastEvent)
                .Distinct()
                .OfType<SourceSite>()
                .Select(site => site.Location),
        ];

    private static ImmutableArray<Finding> Findings(
        List<(Verdict Verdict, MemberCheck? Check)> findings,
        LoweringContext context
    )
    {
        var cancellationToken = context.Cancellation;

        // All copies that are lost to one field or parameter have one cause.
        var keepers = new HashSet<ISymbol>(SymbolEqualityComparer.Default);
        findings = findings.ConvertAll(found =>
            found with
            {
                Verdict = Keepers.Explain(found.Verdict, found.Check, context),
            }
        );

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
                .Where(finding =>
                    !HasErrors(finding.Location) && (finding.Keeper is null || keepers.Add(finding.Keeper))
                ),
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
