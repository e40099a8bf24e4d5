using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Deconstruction, by tuples and by <c>Deconstruct</c> methods.</summary>
internal sealed partial class Evaluator
{
    private Value EvaluateDeconstruction(IDeconstructionAssignmentOperation deconstruction)
    {
        if (OnlySwaps(deconstruction))
            return Value.Null;
        var value = Evaluate(deconstruction.Value);
        if (value is not (ConstantValue or TermValue { Kind: TermKind.Tuple }) && (Assumptions.IsPlain(value) || S.Object<InstanceObject>(value) is not null) && deconstruction.Value.Type is INamedTypeSymbol { IsTupleType: true } plain && plain.TupleElements.All(element => PlainTypes.IsScalar(element.Type)))
            value = new TermValue(TermKind.Tuple, null, [.. plain.TupleElements.Select(element => ReadMember(value, Storing(element), element.Type, deconstruction))]);
        if (S.Object<CopyObject>(value) is { Whole: not 0 } && deconstruction.Value.Type is INamedTypeSymbol { IsTupleType: true } row)
            value = new TermValue(TermKind.Tuple, null, [.. row.TupleElements.Select(element => ViewOfEntries(value, element, element.Type, deconstruction) ?? ReadMember(value, element, element.Type, deconstruction))]);
        var target = deconstruction.Target is IDeclarationExpressionOperation declaration ? declaration.Expression : deconstruction.Target;
        Assign(target, Deconstructed(value, target, InfoOf(deconstruction.Syntax), deconstruction), deconstruction);
        ExchangeContents(deconstruction);
        return value;
    }

    /// <summary>The compiler's choice of methods. A flow graph's operations no longer know their model.</summary>
    private DeconstructionInfo InfoOf(SyntaxNode syntax) => syntax switch
    {
        AssignmentExpressionSyntax assignment => Context.Graphs.ModelOf(syntax.SyntaxTree).GetDeconstructionInfo(assignment),
        { Parent: ForEachVariableStatementSyntax loop } => Context.Graphs.ModelOf(syntax.SyntaxTree).GetDeconstructionInfo(loop),
        _ => default,
    };

    /// <summary>The value taken apart as far as the target's tuples go.</summary>
    private Value Deconstructed(Value value, IOperation target, DeconstructionInfo info, IOperation at)
    {
        if (info.Conversion?.MethodSymbol is { } converter && Contracts.For(converter).Tracks is { } tracks && !S.IsDead)
            return Acquire(converter.ReturnType, tracks, at, converter, place: target.Syntax);
        if (target is not ITupleOperation tuple || S.IsDead)
            return value;
        var parts = value is TermValue { Kind: TermKind.Tuple } known && known.Arguments.Length >= tuple.Elements.Length
            ? InOrderOf(info.Method, known)
            : info.Method is { } method ? PartsOf(value, method, tuple.Elements.Select(e => e.Syntax).ToImmutableArray(), at) : PartsOfKey(value, tuple.Elements.Length);

        // Of a pair that nothing is known of, a part may be taken apart, or converted, by a marked method.
        if (parts is null && !info.Nested.IsDefaultOrEmpty && info.Nested.Any(part => Contracts.For(part.Method ?? part.Conversion?.MethodSymbol) != MemberContract.None))
            parts = new TermValue(TermKind.Tuple, null, [.. tuple.Elements.Select(part => Unknown(part))]);
        if (parts is null || info.Nested.IsDefaultOrEmpty)
            return parts ?? value;
        var arguments = parts.Arguments;
        for (var i = 0; i < tuple.Elements.Length && i < info.Nested.Length; i++)
            arguments = arguments.SetItem(i, Deconstructed(arguments[i], tuple.Elements[i], info.Nested[i], at));
        return new TermValue(TermKind.Tuple, null, arguments);
    }

    /// <summary>The <c>Deconstruct</c> of a record puts out the parts that its parameters are named after; inherited ones stand elsewhere among them.</summary>
    private static TermValue InOrderOf(ISymbol? deconstruct, TermValue record) =>
        deconstruct is IMethodSymbol method && record.Data is string[] names &&
        method.Parameters.Select(output => Array.FindIndex(names, name => name.Equals(output.Name, StringComparison.OrdinalIgnoreCase))).ToArray() is var places && !places.Contains(-1)
            ? new TermValue(TermKind.Tuple, null, [.. places.Select(place => record[place])])
            : record;

    /// <summary>
    /// What a <c>Deconstruct</c> method puts out: a record's own reads the properties; others go by their contracts, and private ones are followed.
    /// </summary>
    private TermValue? PartsOf(Value value, IMethodSymbol method, ImmutableArray<SyntaxNode> places, IOperation at)
    {
        var offset = method.IsExtensionMethod && method.ReducedFrom is null ? 1 : 0;
        var parameters = method.Parameters.Skip(offset).ToArray();
        if (method.IsImplicitlyDeclared && method.ContainingType.IsRecord)
        {
            var properties = parameters.Select(p => method.ContainingType.GetMembers(p.Name).OfType<IPropertySymbol>().FirstOrDefault()).ToArray();
            return properties.Any(p => p is null)
                ? null
                : new TermValue(TermKind.Tuple, null, properties.Select((p, i) => Contracts.For(p).Tracks is { } tracks ? Acquire(p!.Type, tracks, at, p, p.Name, places[i]) : ViewOfEntries(value, p!, p!.Type, at) ?? ReadMember(value, p, p.Type, at)).ToImmutableArray());
        }

        var contract = Contracts.For(method);
        if (contract == MemberContract.None && IsInlined(method))
            return FollowDeconstruct(value, method, offset, at);
        Use(value, at);
        if (contract == MemberContract.None)
        {
            return S.Object<CopyObject>(value) is { Site.Type: var wrapped } && SymbolEqualityComparer.Default.Equals(Context.Shapes.WrappedIn(method.ContainingType), wrapped)
                ? new TermValue(TermKind.Tuple, null, [.. parameters.Select((part, i) => SymbolEqualityComparer.Default.Equals(part.Type, wrapped) ? value : Borrow(part.Type, null, places[i], at))])
                : null;
        }

        if (contract.ReportsReceiver is { } reports)
            Report(value, reports.Portion, at);
        return new TermValue(TermKind.Tuple, null, parameters.Select((parameter, i) => contract.Parameter(parameter.Ordinal).Tracks is { } tracks
            ? Acquire(parameter.Type, tracks, at, method, parameter.Name, places[i])
            : Borrow(parameter.Type, null, places[i], at)).ToImmutableArray());
    }

    private TermValue? FollowDeconstruct(Value value, IMethodSymbol method, int offset, IOperation at)
    {
        var targets = method.Parameters.Skip(offset).Select(parameter => new Variable(Frame, "deconstructed " + parameter.Ordinal)).ToArray();
        var arguments = targets.Select(target => (Value)new TermValue(TermKind.Place, target)).ToImmutableArray();
        var receiver = offset == 0 ? value : null;
        if (Inline(method, at, receiver, offset == 0 ? arguments : arguments.Insert(0, value), ImmutableArray<IArgumentOperation>.Empty) is null || S.IsDead)
            return null;
        var parts = targets.Select((target, i) => S.Get(target) ?? Unknown(at, $"{i}")).ToImmutableArray();
        foreach (var target in targets)
            S.Remove(target);
        return new TermValue(TermKind.Tuple, null, parts);
    }
}
