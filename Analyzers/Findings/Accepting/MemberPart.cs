using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Findings.Accepting;

/// <summary>What a baseline entry accepts where no declaration stands for the holder alone.</summary>
/// <remarks>
/// A suppression of a rule covers a whole member or type, and so would accept each new holder in it. The entry for a part has a check id
/// such as <c>MT1010/await</c>. The compiler applies it to nothing, and <see cref="Acceptances"/> reads it.
/// </remarks>
/// <param name="Member">The documentation ID of the member or type.</param>
/// <param name="Name"><c>await</c>, <c>task</c>, <c>buffer</c>, <c>return</c>, <c>lender</c>, <c>paths</c>, <c>holder</c>, <c>store FIELD</c> or <c>#PARAMETER</c>.</param>
internal sealed record MemberPart(string Member, string Name)
{
    /// <summary>It keeps the findings about a holder apart from those that the paths have for the same rule and member.</summary>
    public const string OtherHolder = "holder";

    /// <summary>Null for a field or a property with its own declaration.</summary>
    public static MemberPart? OfField(ISymbol field) =>
        field.DeclaringSyntaxReferences is [var declaration, ..] && declaration.GetSyntax() is ParameterSyntax
            ? In(field.ContainingType, "#" + field.Name)
            : null;

    /// <summary>Null for such a field too, and for code that is not checked.</summary>
    public static MemberPart? OfHolder(HolderKind kind, ISymbol symbol) =>
        kind switch
        {
            HolderKind.Field => OfField(symbol),
            HolderKind.Await => In(symbol, "await"),
            HolderKind.Buffer => In(symbol, "buffer"),
            HolderKind.Task => In(symbol, "task"),
            HolderKind.Parameter => In(symbol, StoreInto(field: null)),
            _ => null,
        };

    /// <summary>The part whose entry counts a holder. Null for a field whose own declaration accepts it.</summary>
    public static MemberPart? Counting(Holder holder) =>
        OfHolder(holder.Kind, holder.Symbol)
        ?? (holder is { Kind: HolderKind.Field, IsLate: false } ? null : In(holder.Symbol, OtherHolder));

    /// <summary>The part of its member that an MT1007 is about.</summary>
    public static MemberPart? OfFinding(PathFinding kept, SemanticModel model)
    {
        var member = model.GetEnclosingSymbol(kept.Location.SourceSpan.Start);
        while (member is IMethodSymbol function && function.IsNested())
            member = member.ContainingSymbol;
        return kept.Kept switch
        {
            _ when member is null => null,
            null => In(member, "return"),
            { Field: var field } => In(member, StoreInto(field)),
        };
    }

    public static string StoreInto(ISymbol? field) => field is null ? "store" : "store " + field.Name;

    public string CheckId(DiagnosticDescriptor rule) => $"{rule.Id}/{Name}";

    public static MemberPart? In(ISymbol member, string name) =>
        DocumentationCommentId.CreateDeclarationId((member as IMethodSymbol)?.AssociatedSymbol ?? member) is { } id
            ? new(id, name)
            : null;
}
