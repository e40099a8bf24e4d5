using System;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// What code asks the framework of a value without changing it: whether a set contains a number, what stands at an index. As long as the value is left alone, the same question has
/// the same answer. Whatever asks under another name, <c>TryGetValue</c> for <c>ContainsKey</c>, is the same question.
/// </summary>
internal sealed record Question(string Name)
{
    /// <summary>What stands under an index or a key.</summary>
    public static readonly Question Element = new("element");

    /// <summary>Whether there is a key, and what stands under it: <c>TryGetValue</c> asks for both.</summary>
    public static readonly Question ContainsKey = new("ContainsKey");

    /// <summary>Whatever private code asks that is called.</summary>
    public static readonly Question OfPrivateCode = new("of private code");

    /// <summary>How many elements the asked collection has, where the answer tells of that, and code asks for it later. It is the same question without.</summary>
    public IPropertySymbol? Length { get; init; }

    /// <summary>Some answers say that there is an element.</summary>
    public bool TellsOfSize => FailsOnEmpty || Name is "Contains" or "ContainsKey" or "ContainsValue" or "Exists" or "Any" or "FirstOrDefault" or "LastOrDefault" or "SingleOrDefault";

    /// <summary>There is an answer only where there is an element.</summary>
    public bool FailsOnEmpty => Name is "First" or "Last" or "Single" or "ElementAt" or "Min" or "Max" or "Peek" || Name == Element.Name;

    public bool Equals(Question? other) => other?.Name == Name;

    public override int GetHashCode() => StableHash.Of(Name);

    /// <summary>The question whose answer decides whether the call does anything: <c>ids.Remove(id)</c> asks whether it is there.</summary>
    public static Question? SettledBy(IMethodSymbol method) =>
        method is { Name: "Add" or "Remove" or "TryAdd", ReturnType.SpecialType: SpecialType.System_Boolean, ContainingType: { } type } && IsSystem(type) && !IsOfOthers(type)
            ? new Question(type.TypeArguments.Length == 2 ? "ContainsKey" : "Contains")
            : null;

    /// <summary>The question that the operation asks, or may lead to; null where it asks nothing.</summary>
    public static Question? AskedBy(IOperation operation) => StoresUnderKey(operation) ? ContainsKey : Of(operation) ?? operation switch
    {
        IListPatternOperation => Element,
        IInvocationOperation { TargetMethod: var method } when Evaluator.IsPrivate(method) => OfPrivateCode,
        IPropertyReferenceOperation { Property: var property } when Evaluator.IsPrivate(property) => OfPrivateCode,
        IInvocationOperation { TargetMethod: var method } => SettledBy(method),
        _ => null,
    };

    /// <summary>The question that the operation asks; null where it does something else, or where the answer may differ from time to time.</summary>
    public static Question? Of(IOperation operation) => operation switch
    {
        IPatternOperation => Element,
        IInvocationOperation { TargetMethod: { ReturnsVoid: false } method } call => Of(method) is { } question && (!MakesAnother(method) || call.Syntax.Parent is MemberAccessExpressionSyntax) ? question : null,
        IMethodReferenceOperation { Method: { ReturnsVoid: false } method } => Of(method),
        IArrayElementReferenceOperation or IImplicitIndexerReferenceOperation => Element,
        ILocalReferenceOperation { Local.IsRef: true } or IParameterReferenceOperation { Parameter.RefKind: RefKind.Ref } => Element,
        IPropertyReferenceOperation { Arguments.IsEmpty: false, Property.ContainingType: { } type } when !IsOfOthers(type) => Element,
        _ => null,
    };

    private static Question? Of(IMethodSymbol method)
    {
        if (method.ContainingType is not { } type || !IsSystem(type) || IsOfOthers(type))
            return null;
        return method.Name switch
        {
            "TryGetValue" => ContainsKey,
            "GetValueOrDefault" when method.Parameters.Length == (method.IsStatic ? 2 : 1) && type.Name != "Nullable" => Element,
            "Contains" or "ContainsKey" or "ContainsValue" or "Exists" or "TrueForAll" or "IndexOf" or "LastIndexOf" or "FindIndex" or "FindLastIndex" or "BinarySearch" or
                "IsSubsetOf" or "IsSupersetOf" or "IsProperSubsetOf" or "IsProperSupersetOf" or "Overlaps" or "SetEquals" or "SequenceEqual" or "StartsWith" or "EndsWith" or
                "GetType" or "Equals" or "Compare" or "CompareTo" or "IsMatch" or "Find" or "FindLast" or "IsAssignableTo" or "IsAssignableFrom" or "IsInstanceOfType" or "IsSubclassOf" or "GetValueOrDefault" => new Question(method.Name),
            "GetString" or "GetByteCount" when type.Name == "Encoding" => new Question(method.Name),
            "AsSpan" or "AsMemory" or "Trim" or "TrimStart" or "TrimEnd" or "IsWhiteSpace" when type.Name == "MemoryExtensions" => new Question(method.Name),
            not ("Shuffle" or "Empty" or "Range" or "Repeat" or "TryGetNonEnumeratedCount") when type.Name == "Enumerable" => new Question(method.Name),
            "Peek" when type.Name is "Queue" or "Stack" or "PriorityQueue" => new Question(method.Name),
            _ when method.IsStatic && (type.Name is "Math" or "MathF" or "Convert" or "OperatingSystem" or "BitConverter" or "BinaryPrimitives" || method.Name is "Parse" or "TryParse") => new Question($"{type.Name}.{method.Name}"),
            _ => null,
        };
    }

    /// <summary><c>map[key] = value</c>: whether that adds a key depends on it.</summary>
    private static bool StoresUnderKey(IOperation operation) =>
        operation is IPropertyReferenceOperation { Arguments.Length: 1, Property.ContainingType.TypeArguments.Length: 2, Parent: ISimpleAssignmentOperation assignment } && assignment.Target == operation;

    /// <summary>A collection of its own each time, which may be changed where it is kept: <c>ids.Where(…).ToList().Count</c></summary>
    private static bool MakesAnother(IMethodSymbol method) => method.ContainingType.Name == "Enumerable" && method.Name.StartsWith("To", StringComparison.Ordinal);

    /// <summary>Other threads, or other processes, change it at any time.</summary>
    public static bool IsOfOthers(ISymbol type) =>
        type.Name.StartsWith("Concurrent", StringComparison.Ordinal) || type.Name is "ConditionalWeakTable" or "ChannelReader" || type.ContainingNamespace is { Name: "IO", ContainingNamespace.Name: "System" };
}
