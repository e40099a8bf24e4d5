using System.Collections.Generic;
using System.Linq;
using System.Threading;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Contracts;

/// <summary>A place that writes a flag.</summary>
/// <param name="Node">The place.</param>
/// <param name="IsSet">It makes it something else than false, zero or null; else it takes it back.</param>
/// <param name="Value">What is written, where that is said.</param>
internal readonly record struct FlagWrite(SyntaxNode Node, bool IsSet, ExpressionSyntax? Value);

/// <summary>Where a type writes a member that is false, zero or null in the beginning, told by its syntax.</summary>
internal static class FlagWrites
{
    /// <param name="flag">The member.</param>
    /// <param name="measured">A field whose size counts as something: <c>Count = _page.Count;</c>.</param>
    /// <returns>Null where it may get any value.</returns>
    public static IReadOnlyList<FlagWrite>? Of(IFieldSymbol flag, string measured, CancellationToken cancellationToken)
    {
        var writes = new List<FlagWrite>();
        foreach (var write in Writes.Of(flag.ContainingType, (flag.AssociatedSymbol ?? flag).Name, cancellationToken))
        {
            var isKnown = write.Kind switch
            {
                WriteKind.Assigned => write.Node.IsKind(SyntaxKind.SimpleAssignmentExpression) && Add(write.Node, write.Value!),
                WriteKind.Raised or WriteKind.Lowered => AddStep(write.Node, write.Kind == WriteKind.Raised),
                WriteKind.ByReference => AddExchange((ArgumentSyntax)write.Node),
                WriteKind.Declared => IsDefault(write.Value!, flag.Type),
                _ => false,
            };
            if (!isKnown)
                return null;
        }

        return writes;

        bool Add(SyntaxNode at, ExpressionSyntax value)
        {
            var isSet = !IsDefault(value, flag.Type);
            writes.Add(new FlagWrite(at, isSet, value));
            return !isSet || IsSomething(value, flag.Type, measured);
        }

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
    public static object? ConstantOf(IReadOnlyList<FlagWrite> writes, ITypeSymbol type)
    {
        if (writes[0].Value is not { } first || writes.Any(write => write.Value?.IsEquivalentTo(first) != true))
            return null;
        return first switch
        {
            LiteralExpressionSyntax literal => literal.Token.Value,
            MemberAccessExpressionSyntax { Name.Identifier.ValueText: var name } when type.TypeKind == TypeKind.Enum => (type.GetMembers(name)[0] as IFieldSymbol)?.ConstantValue,
            _ => null,
        };
    }

    /// <summary>False, zero, null, or the first member of an enumeration.</summary>
    public static bool IsDefault(ExpressionSyntax value, ITypeSymbol? type) => value switch
    {
        LiteralExpressionSyntax literal => literal.RawKind is (int)SyntaxKind.FalseLiteralExpression or (int)SyntaxKind.NullLiteralExpression or (int)SyntaxKind.DefaultLiteralExpression || literal.Token.Value is 0 or 0L,
        DefaultExpressionSyntax => true,
        PostfixUnaryExpressionSyntax { RawKind: (int)SyntaxKind.SuppressNullableWarningExpression, Operand: var forgiven } => IsDefault(forgiven, type),
        AssignmentExpressionSyntax { Right: var last } => IsDefault(last, type),
        MemberAccessExpressionSyntax { Name.Identifier.ValueText: var name } when type?.TypeKind == TypeKind.Enum => IsMember(type, name, isFirst: true),
        _ => false,
    };

    private static bool IsSomething(ExpressionSyntax value, ITypeSymbol type, string measured) => value switch
    {
        LiteralExpressionSyntax => true,
        MemberAccessExpressionSyntax { Name.Identifier.ValueText: var name } when type.TypeKind == TypeKind.Enum => IsMember(type, name, isFirst: false),
        MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Count" or "Length" or "TotalBytes" } size => MemberNames.WrittenIn(size.Expression) == measured,
        BaseObjectCreationExpressionSyntax => type.IsReferenceType,
        InvocationExpressionSyntax => type.IsReferenceType,
        _ => false,
    };

    private static bool IsMember(ITypeSymbol enumeration, string name, bool isFirst) =>
        enumeration.GetMembers(name).OfType<IFieldSymbol>().FirstOrDefault() is { HasConstantValue: true } member && System.Convert.ToDecimal(member.ConstantValue, System.Globalization.CultureInfo.InvariantCulture) == 0 == isFirst;
}
