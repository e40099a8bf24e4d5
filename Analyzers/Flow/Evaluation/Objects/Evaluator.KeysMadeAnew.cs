using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Keys that code makes anew wherever it needs them, <c>new PageId(file, number)</c> or <c>Keys.Of(file, number)</c>, are known by what they are made of.</summary>
internal sealed partial class Evaluator
{
    private readonly Dictionary<ISymbol, bool> _onlyMakesKeys = new(SymbolEqualityComparer.Default);

    /// <summary>A struct of nothing but numbers and texts that its constructor puts there, <c>new PageId(file, number)</c>; null for anything else.</summary>
    private Value? KeyMadeBy(IObjectCreationOperation creation, INamedTypeSymbol type, IMethodSymbol constructor, Passed[] arguments)
    {
        if (type is not { TypeKind: TypeKind.Struct, IsReadOnly: true, IsRecord: false, DeclaringSyntaxReferences.IsEmpty: false } || IsNamedNumber(type) || IsMarked(type) || !arguments.All(argument => Assumptions.IsPlain(argument.Value)) || !OnlyAssigns(constructor))
            return null;
        var members = FieldsOf(type).Select(Storing).ToArray();
        var sources = SourcesOf(constructor);
        var parts = members.Where(IsFixedPart).Select(member => sources.TryGetValue(member.Name, out var source) ? arguments.FirstOrDefault(argument => constructor.Parameters[argument.Ordinal].Name == source).Value : null).OfType<Value>().ToArray();
        return parts.Length > 0 && parts.Length == members.Length ? Composite(members.Select(member => member.Name).ToArray(), [.. parts], creation) : null;
    }

    private static bool IsTextOrNumber(ITypeSymbol type) => type.SpecialType == SpecialType.System_String || PlainTypes.IsScalar(type);

    private static bool IsFixedPart(ISymbol member) =>
        IsTextOrNumber(member.HeldType()) && member is IFieldSymbol { IsReadOnly: true } or IPropertySymbol { SetMethod: null or { IsInitOnly: true } };

    private bool OnlyAssigns(IMethodSymbol constructor) => SyntaxOf(constructor, Context.CancellationToken) is ConstructorDeclarationSyntax { Initializer: null } declared &&
        (declared.Body?.Parts.All(statement => statement is ExpressionStatementSyntax { Expression: AssignmentExpressionSyntax }) ?? declared.ExpressionBody is { Expression: AssignmentExpressionSyntax });

    /// <summary>A function that says a text or a key for plain values, <c>public static PageId Of(string file, int number) => new(file, number);</c>, is understood whoever may call it.</summary>
    private bool OnlyMakesKeys(IMethodSymbol method)
    {
        if (method is not { IsStatic: true, IsAsync: false, IsGenericMethod: false, Parameters.IsEmpty: false, MethodKind: MethodKind.Ordinary, DeclaringSyntaxReferences: [_] } || Contracts.For(method) != MemberContract.None)
            return false;
        var definition = method.OriginalDefinition;
        if (!_onlyMakesKeys.TryGetValue(definition, out var only))
        {
            only = IsKey(definition.ReturnType) && definition.Parameters.All(parameter => !Context.Shapes.Of(parameter.Type).HasCopies) && OnlyReturns(SyntaxOf(definition, Context.CancellationToken)) && OnlyAnswers(definition);
            _onlyMakesKeys.Add(definition, only);
        }

        return only;
    }

    private static bool IsKey(ITypeSymbol type) =>
        type.SpecialType == SpecialType.System_String || type is INamedTypeSymbol { IsTupleType: true, TupleElements: var parts } && parts.All(part => IsTextOrNumber(part.Type)) ||
        type is INamedTypeSymbol { DeclaringSyntaxReferences.IsEmpty: false } key && (key.IsRecord || key.TypeKind == TypeKind.Struct) && FieldsOf(key).ToArray() is { Length: > 0 } fields && fields.All(field => IsTextOrNumber(field.Type));

    /// <summary><c>new PageId(file, number).ToString()</c></summary>
    private Value? TextOfKey(IMethodSymbol method, Value? key, IOperation at) =>
        method is { Name: "ToString", Parameters.IsEmpty: true } && key is not null && at is IInvocationOperation { Instance.Type: INamedTypeSymbol type } && IsKey(type) && FieldsOf(type).All(field => IsFixedPart(Storing(field))) ? Term(method, [key], at) : null;

    private static bool OnlyReturns(SyntaxNode? method) => method is MethodDeclarationSyntax { Result: not null };
}
