using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Contracts.Gate;

/// <summary>What stands in the source where a member is used without its name.</summary>
internal static class ImplicitUses
{
    /// <summary>Any body may use it: an operator, a conversion, a deconstruction.</summary>
    public const string Everywhere = "everywhere";

    /// <summary>
    /// The name that stands for a use which the compiler writes: <c>with</c> calls a record's copy constructor, a collection expression a constructor or a builder, and a deconstruction reads positional properties.
    /// </summary>
    public static string? StandInFor(ISymbol member) => member switch
    {
        IMethodSymbol constructor when constructor.IsCopying() => "with",
        IMethodSymbol { MethodKind: MethodKind.Constructor, Parameters.IsEmpty: true } when member.ContainingType.AllInterfaces.Any(type => type.SpecialType == SpecialType.System_Collections_IEnumerable) => "this[]",
        IMethodSymbol { IsStatic: true } builder when builder.ReturnType.GetAttributes().Any(a => a is { AttributeClass.Name: "CollectionBuilderAttribute", ConstructorArguments: [_, var name] } && builder.Name.Equals(name.Value)) => "this[]",
        IPropertySymbol { GetMethod: { } getter } when ExtensionBlocks.Receiver(member) is not null => getter.Name,
        IPropertySymbol { ContainingType.IsRecord: true, DeclaringSyntaxReferences: [var declared] } when declared.GetSyntax() is ParameterSyntax => "Deconstruct",
        _ => null,
    };

    /// <summary>The keywords, or single characters, by which the member is used; none for most members.</summary>
    public static IEnumerable<string> Of(string memberName) => memberName switch
    {
        "this[]" => ["["],
        "Slice" or "Substring" => ["["],
        "String" => ["string"],
        "GetEnumerator" or "GetAsyncEnumerator" or "MoveNext" or "MoveNextAsync" or "Current" => ["foreach", "["],
        "GetAwaiter" or "GetResult" => ["await"],
        "Dispose" or "DisposeAsync" => ["using"],
        "Select" or "SelectMany" or "Where" or "OrderBy" or "OrderByDescending" or "ThenBy" or "ThenByDescending" or "GroupBy" or "Join" or "GroupJoin" or "Cast" => ["from"],
        "Deconstruct" => [Everywhere],
        _ => memberName.StartsWith("op_", StringComparison.Ordinal) ? [Everywhere] : [],
    };
}
