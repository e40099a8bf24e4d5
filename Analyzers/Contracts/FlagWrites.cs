using System;
using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Contracts;

/// <summary>A place that writes a flag.</summary>
/// <param name="Node">The place.</param>
/// <param name="IsSet">It makes it something else than false, zero or null; else it takes it back.</param>
/// <param name="Constant">What is written, where that is a constant.</param>
internal readonly record struct FlagWrite(SyntaxNode Node, bool IsSet, object? Constant);

/// <summary>Where a type writes a member that is false, zero or null in the beginning, told by its syntax.</summary>
internal static class FlagWrites
{
    /// <param name="flag">The member.</param>
    /// <param name="measured">A field whose size counts as something: <c>Count = _page.Count;</c>.</param>
    /// <param name="calls">The calls within its type.</param>
    /// <param name="modelOf">Tells constants, however they are written.</param>
    /// <returns>Null where it may get any value.</returns>
    public static IReadOnlyList<FlagWrite>? Of(IFieldSymbol flag, string measured, PrivateCalls calls, Func<SyntaxTree, SemanticModel> modelOf)
    {
        var writes = new List<FlagWrite>();
        foreach (var write in calls.WritesOf((flag.AssociatedSymbol ?? flag).Name))
        {
            var isKnown = write.Kind switch
            {
                WriteKind.Assigned => write.Node.Kind() is SyntaxKind.SimpleAssignmentExpression or SyntaxKind.CoalesceAssignmentExpression or SyntaxKind.InvocationExpression && Add(write.Node, write.Value!),
                WriteKind.Raised or WriteKind.Lowered => AddStep(write.Node, write.Kind == WriteKind.Raised),
                WriteKind.ByReference => AddExchange((ArgumentSyntax)write.Node),
                WriteKind.Declared => IsBeginning(write.Value!, ConstantIn(write.Value!, modelOf)),
                _ => false,
            };
            if (!isKnown)
                return null;
        }

        return writes;

        bool Add(SyntaxNode at, ExpressionSyntax value)
        {
            var constant = ConstantIn(value, modelOf);
            var isSet = !IsBeginning(value, constant);
            writes.Add(new FlagWrite(at, isSet, constant));
            return !isSet || (constant is not null && SignOf(constant) >= 0) || IsSomething(value, flag.Type, measured, modelOf);
        }

        // Zero is something to a nullable number.
        bool IsBeginning(ExpressionSyntax value, object? constant) => constant is not null
            ? SignOf(constant) == 0 && !IsNullable(flag.Type)
            : IsDefault(value, flag.Type);

        bool AddStep(SyntaxNode at, bool isRaised)
        {
            writes.Add(new FlagWrite(at, isRaised, null));
            return true;
        }

        bool AddExchange(ArgumentSyntax argument)
        {
            if (argument.Parent is not ArgumentListSyntax { Parent: InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: var called } } call })
                return false;
            if (Exchanged(argument) is { } written)
                return Add(call, written);
            return called is "Increment" or "Decrement" ? AddStep(call, called == "Increment") : called == "Read";
        }
    }

    /// <summary>What <c>Interlocked.Exchange(ref _closed, 1)</c> or <c>Volatile.Write(ref _closed, true)</c> writes there.</summary>
    public static ExpressionSyntax? Exchanged(ArgumentSyntax argument) =>
        argument.Parent is ArgumentListSyntax { Arguments: { Count: > 1 } arguments, Parent: InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Exchange" or "CompareExchange" or "Write" or "Or" } } }
            ? arguments[1].Expression
            : null;

    /// <summary>The one constant that is written; null where there are several, or none that is said.</summary>
    public static object? ConstantOf(IReadOnlyList<FlagWrite> writes) => writes.All(write => Equals(write.Constant, writes[0].Constant)) ? writes[0].Constant : null;

    /// <summary>What a literal, the name of a constant or <c>(int)State.Running</c> stands for; null of any other value.</summary>
    public static object? ConstantIn(ExpressionSyntax value, Func<SyntaxTree, SemanticModel> modelOf) => value switch
    {
        LiteralExpressionSyntax { RawKind: not (int)SyntaxKind.DefaultLiteralExpression } literal => literal.Token.Value,
        IdentifierNameSyntax or MemberAccessExpressionSyntax or CastExpressionSyntax or ParenthesizedExpressionSyntax or PrefixUnaryExpressionSyntax => modelOf(value.SyntaxTree).GetConstantValue(value).Value,
        _ => null,
    };

    /// <summary>False, zero, null, or the first member of an enumeration.</summary>
    public static bool IsDefault(ExpressionSyntax value, ITypeSymbol? type) => value switch
    {
        LiteralExpressionSyntax literal => literal.RawKind is (int)SyntaxKind.FalseLiteralExpression or (int)SyntaxKind.NullLiteralExpression or (int)SyntaxKind.DefaultLiteralExpression || literal.Token.Value is 0 or 0L,
        DefaultExpressionSyntax => true,
        PostfixUnaryExpressionSyntax { RawKind: (int)SyntaxKind.SuppressNullableWarningExpression, Operand: var forgiven } => IsDefault(forgiven, type),
        AssignmentExpressionSyntax { Right: var last } => IsDefault(last, type),
        MemberAccessExpressionSyntax { Name.Identifier.ValueText: var name } when type?.TypeKind == TypeKind.Enum => IsFirst(type, name),
        _ => false,
    };

    private static bool IsSomething(ExpressionSyntax value, ITypeSymbol type, string measured, Func<SyntaxTree, SemanticModel> modelOf) => value switch
    {
        MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Count" or "Length" or "TotalBytes" } size when MemberNames.WrittenIn(size.Expression) == measured => true,
        BaseObjectCreationExpressionSyntax or InvocationExpressionSyntax when type.IsReferenceType => true,
        _ when IsNullable(type) => modelOf(value.SyntaxTree).GetTypeInfo(value).Type is { IsValueType: true } given && !IsNullable(given),
        _ => type.IsReferenceType && value.FirstAncestorOrSelf<ConstructorDeclarationSyntax>() is null && modelOf(value.SyntaxTree).GetSymbolInfo(value).Symbol is IParameterSymbol { NullableAnnotation: NullableAnnotation.NotAnnotated },
    };

    public static bool BeginsAsNull(ITypeSymbol type) => type.IsReferenceType || IsNullable(type);

    /// <summary>It begins as null, though it is a value.</summary>
    public static bool IsNullable(ITypeSymbol type) => type.OriginalDefinition.SpecialType == SpecialType.System_Nullable_T;

    private static bool IsFirst(ITypeSymbol enumeration, string name) =>
        enumeration.GetMembers(name).OfType<IFieldSymbol>().FirstOrDefault() is { HasConstantValue: true } member && SignOf(member.ConstantValue) == 0;

    /// <summary>Of a number or a truth value; a text is something.</summary>
    private static int SignOf(object? constant) => constant is string or char ? 1 : Convert.ToDouble(constant, System.Globalization.CultureInfo.InvariantCulture).CompareTo(0);
}
