using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Rules.Holding;

/// <summary>An assembly-level <c>SuppressMessage</c> that accepts a holder, as a baseline has it.</summary>
/// <param name="CheckId">The rule's id, and after a slash the name of a <see cref="MemberPart"/>, if any.</param>
/// <param name="Member">The documentation ID of its target.</param>
internal sealed record HolderEntry(string CheckId, string Member)
{
    private static readonly DiagnosticDescriptor[] Rules =
    [
        Descriptors.MT1007BorrowKept,
        Descriptors.MT1010UncountedHolder,
        Descriptors.MT1011UncountedCollection,
        Descriptors.MT5002AnalysisStopped,
    ];

    public string? Part => CheckId.Split(['/'], 2).ElementAtOrDefault(1);

    /// <summary>Null for a suppression of another rule.</summary>
    public static HolderEntry? Of(string checkId, string member) =>
        new HolderEntry(checkId.Split(':')[0], member) is var entry && Rules.Any(entry.IsOf) ? entry : null;

    public static IEnumerable<HolderEntry> AllOf(Compilation project) =>
        from attribute in project.Assembly.GetAttributes()
        where attribute is { AttributeClass.Name: "SuppressMessageAttribute", ConstructorArguments.Length: 2 }
        from argument in attribute.NamedArguments
        let target = TextOf(argument.Value)
        where argument.Key == "Target" && target is ['~', ..]
        let entry = Of(TextOf(attribute.ConstructorArguments[1]), target.Substring(1))
        where entry is not null
        select entry;

    public bool IsOf(DiagnosticDescriptor rule) => CheckId.Split('/')[0] == rule.Id;

    private static string TextOf(TypedConstant argument) =>
        argument is { Kind: TypedConstantKind.Primitive, Value: string text } ? text : "";
}
