using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using System.Runtime.CompilerServices;
using System.Threading;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>Entry point of the analysis: from source files to what is wrong in them.</summary>
internal static class FlowAnalysis
{
    private static readonly ConditionalWeakTable<MemoryContracts, SharedParts> s_parts = new();

    /// <summary>Set where the analysis is tested, so that no fault goes by unseen.</summary>
    private static readonly bool s_throwsFaults = AppContext.TryGetSwitch("MemTrace.Analyzers.ThrowFaults", out var isSet) && isSet;

    /// <summary>All findings in the files of the group.</summary>
    public static ImmutableArray<Finding> Analyze(FileGroup group, MemoryContracts contracts, FlowOptions options, CancellationToken cancellationToken)
    {
        if (!contracts.HasOwningBases && !group.Files.Any(file => contracts.MayMatter(file.Root)))
            return ImmutableArray<Finding>.Empty;
        var compilation = group.Files[0].Model.Compilation;
        var parts = s_parts.GetValue(contracts, c => new SharedParts(new Graphs(compilation), new TypeShapes(c), new PlainMethods(c)));
        var context = new AnalysisContext(compilation, contracts, parts.Shapes, parts.Graphs, options, cancellationToken);
        var findings = new List<Finding>();
        var members = new MemberAnalysis(context);
        foreach (var file in group.Files)
        {
            var borrowers = new Borrowers(file.Model, contracts, parts.Shapes, parts.Plain, cancellationToken);
            foreach (var body in BodiesOf(file, contracts))
            {
                cancellationToken.ThrowIfCancellationRequested();
                var (method, owner) = OwnerOf(file.Model, body, cancellationToken);
                if (method is not null && !contracts.MayAcquire(body) && (IsSeenByCallersOnly(method, contracts) || !borrowers.MayPassOn(method, body)))
                    continue;
                if (owner is null || context.Graphs.Of(body, cancellationToken) is not { } graph)
                    continue;
                var found = Guarded(() => members.Analyze(graph, method, owner));
                if (found.Length > 0 && !context.Graphs.HasErrors(body, cancellationToken))
                    findings.AddRange(found);
            }
        }

        findings.AddRange(Guarded(members.JudgeLeft));
        findings.AddRange(Guarded(() => [.. new OwnerAnalysis(context).Analyze(group, findings)]));
        findings.AddRange(Guarded(() => [.. group.Files.SelectMany(new PrimaryConstructorAnalysis(context).Analyze)]));
        return findings.Where(f => !members.IsDropped(f, findings) && !findings.Any(other => IsShownWithin(f, other)))
            .GroupBy(f => (f.Kind, f.Location))
            .Select(g => g.First())
            .ToImmutableArray();
    }

    /// <summary>What a private method does wrong with a copy that it finds in an owned field is shown there, not once more wherever the method is called.</summary>
    private static bool IsShownWithin(Finding finding, Finding other) =>
        other.IsOfOwnedField && finding.Kind == other.Kind && other.Inner.Length < finding.Inner.Length && finding.Inner.Contains(other.Location);

    /// <summary>A fault in the analysis itself costs the findings of the one member that shows it, not those of the file, and breaks no build.</summary>
    private static ImmutableArray<Finding> Guarded(Func<ImmutableArray<Finding>> analyze)
    {
        try
        {
            return analyze();
        }
        catch (Exception fault) when (fault is not OperationCanceledException && !s_throwsFaults)
        {
            return ImmutableArray<Finding>.Empty;
        }
    }

    /// <summary>A private member from which no copy comes: what it does with those that it is passed shows at its calls.</summary>
    private static bool IsSeenByCallersOnly(IMethodSymbol method, MemoryContracts contracts) =>
        Evaluator.IsPrivate(method) && contracts.For(method) == MemberContract.None && contracts.For(method.AssociatedSymbol) == MemberContract.None;

    /// <summary>The bodies of a file that may matter, without going into them.</summary>
    private static IEnumerable<SyntaxNode> BodiesOf(FileGroup.File file, MemoryContracts contracts)
    {
        if (!contracts.MayMatter(file.Root))
            yield break;
        if (((CompilationUnitSyntax)file.Root).Members.Any(SyntaxKind.GlobalStatement))
            yield return file.Root;
        foreach (var type in file.Types.Where(contracts.MayMatter))
        {
            if (type.BaseList?.Types is [PrimaryConstructorBaseTypeSyntax { ArgumentList.Arguments.Count: > 0 } passedOn, ..] && contracts.MayMatter(passedOn))
                yield return passedOn;
            foreach (var member in type.Members)
            {
                foreach (var body in contracts.MayMatter(member) ? BodiesOf(member) : [])
                    yield return body;
            }
        }
    }

    private static IEnumerable<SyntaxNode> BodiesOf(MemberDeclarationSyntax member) => (member switch
    {
        BaseFieldDeclarationSyntax field => field.Declaration.Variables.Select(variable => variable.Initializer),
        BasePropertyDeclarationSyntax { AccessorList: { } list } => list.Accessors.Select(Graphs.BodyOf).Prepend((member as PropertyDeclarationSyntax)?.Initializer),
        _ => new[] { Graphs.BodyOf(member) },
    }).OfType<SyntaxNode>();

    private static (IMethodSymbol? Method, ISymbol? Owner) OwnerOf(SemanticModel model, SyntaxNode body, CancellationToken cancellationToken)
    {
        switch (body)
        {
            case CompilationUnitSyntax unit:
                var entry = model.GetDeclaredSymbol(unit, cancellationToken) as IMethodSymbol;
                return (entry, entry);
            case ArrowExpressionClauseSyntax { Parent: BasePropertyDeclarationSyntax property }:
                var getter = (model.GetDeclaredSymbol(property, cancellationToken) as IPropertySymbol)?.GetMethod;
                return (getter, getter);
            case EqualsValueClauseSyntax { Parent: { } declaration }:
                return (null, model.GetDeclaredSymbol(declaration, cancellationToken));
            case PrimaryConstructorBaseTypeSyntax { Parent.Parent: TypeDeclarationSyntax type }:
                var constructor = (model.GetDeclaredSymbol(type, cancellationToken) as INamedTypeSymbol)?.InstanceConstructors
                    .FirstOrDefault(c => c.DeclaringSyntaxReferences.Any(r => r.Span == type.Span && r.SyntaxTree == type.SyntaxTree));
                return (constructor, constructor);
            default:
                var method = model.GetDeclaredSymbol(body, cancellationToken) as IMethodSymbol;
                return (method, method);
        }
    }

    private sealed record SharedParts(Graphs Graphs, TypeShapes Shapes, PlainMethods Plain);
}
