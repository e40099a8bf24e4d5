using System;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Questions to values of which nothing else is known: asked again, they have the same answer until the value may have changed.</summary>
internal sealed partial class Evaluator
{
    /// <summary>Stands for each element in the condition that a question asks of them.</summary>
    private static readonly ConstantValue s_each = new("each element");

    /// <summary>Some answer was kept: there may be one to forget.</summary>
    private bool _hasAnswers;

    /// <summary>The answer as a term over what was asked; null where copies are asked, or where more than the values decides.</summary>
    private TermValue? AnswerOf(Question question, Value? receiver, Passed[] arguments, IOperation at)
    {
        if (at.Type is not { } type || Context.Shapes.Of(type).HasCopies)
            return null;
        var asked = ImmutableArray.CreateBuilder<Value>();
        if (receiver is not null)
            asked.Add(receiver);
        foreach (var argument in arguments.Where(a => a.Operation is not IArgumentOperation { Parameter.RefKind: RefKind.Out }).OrderBy(a => a.Ordinal))
        {
            var value = !IsClosure(argument.Value) ? argument.Value
                : !IsOneExpression(argument.Value) ? OfFramework(argument.Value)
                : IsElementItself(argument.Value) ? s_each
                : PredicateOf(argument.Value, at)?.Rewrite(part => part.Equals(AnyElement) ? s_each : null);
            if (value is null)
                return null;
            asked.Add(AsConstant(value) ?? value);
        }

        var isOfList = asked.Count > 0 && S.Object<ContainerObject>(asked[0]) is { Acquires: null, IsMany: false };
        return asked.Skip(isOfList ? 1 : 0).All(IsPlainKey) || (asked.Count == 2 && IsAboutCopy(question, asked[0], asked[1])) ? Answer(question, asked.ToImmutable(), at) : null;
    }

    /// <summary><c>done.Contains(batch)</c>, <c>ids.Contains(batch.FirstIndex)</c>: whether something unknown holds the copy, or a number of it, is a condition on the copy.</summary>
    private bool IsAboutCopy(Question question, Value holder, Value asked) =>
        question.Name is "Contains" or "ContainsKey" && Assumptions.IsPlain(holder) && S.Object<CopyObject>(asked is TermValue { Kind: TermKind.Member, Arguments: [var subject] } ? subject : asked) is { IsBorrowed: false, Whole: 0 };

    /// <summary>Whether a list or set that came from elsewhere holds the copy, as a condition on the copy; null of other collections.</summary>
    private TermValue? IsAmongOthers(ContainerObject container, Value element)
    {
        if (container is not { Owner: null, Acquires: null, IsExact: false } || !container.AllItems.All(item => S.Object<CopyObject>(item) is { IsBorrowed: true }) || !(element.Equals(AnyElement) || S.Object<CopyObject>(element) is { IsBorrowed: false, Whole: 0 }))
            return null;
        return Answer(s_contains, ImmutableArray.Create<Value>(new ConstantValue($"collection {container.Id} after {container.Version} changes"), element));
    }

    /// <summary>A few constants that are written out where they are asked for: <c>header.SequenceEqual(new byte[] { 1, 2 })</c></summary>
    private TermValue? AsConstant(Value value) =>
        S.Object<ContainerObject>(value) is { IsExact: true, Keyed.Length: 0, Acquires: null, Owner: null, Items: { Length: > 0 } items } && items.All(item => item is ConstantValue) ? new TermValue(TermKind.Operator, "few", items.Items) : null;

    /// <summary>A plain value, or a tuple or record of them.</summary>
    private static bool IsPlainKey(Value value) => value is TermValue { Kind: TermKind.Tuple } key ? key.Arguments.All(IsPlainKey) : Assumptions.IsPlain(value);

    /// <summary><c>ids.OrderBy(id => id)</c></summary>
    private static bool IsElementItself(Value closure) =>
        closure is TermValue { Data: IMethodSymbol function } && function.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax() is LambdaExpressionSyntax { Result: IdentifierNameSyntax named } && function.Parameters is [var element] &&
        named.Identifier.ValueText == element.Name;

    /// <summary><c>text.All(char.IsDigit)</c></summary>
    private static TermValue? OfFramework(Value closure) =>
        closure is TermValue { Data: IMethodSymbol { IsStatic: true, ContainingType: { } type } method } && IsSystem(type) ? new TermValue(TermKind.Operator, method, s_each) : null;

    /// <summary>What a dictionary of which nothing else is known gives out for a key, <c>map.TryGetValue(key, out var count)</c>, is what stands under it.</summary>
    private Value? FoundUnderKey(Question? question, Value? map, Passed[] arguments, IArgumentOperation output) =>
        Question.ContainsKey.Equals(question) && output.Parameter is { } parameter && !Context.Shapes.Of(parameter.Type).HasCopies && map is not null && Assumptions.IsPlain(map) &&
        arguments.FirstOrDefault(argument => argument.Ordinal == 0).Value is { } key && IsPlainKey(key)
            ? Answer(Question.Element, ImmutableArray.Create(map, key))
            : null;

    /// <summary>What stands under an index or a key of a collection of which nothing else is known.</summary>
    private TermValue? FoundElement(Value collection, Value key, IOperation at) =>
        Question.Of(at) is { } question && (at.Type ?? (at as IPatternOperation)?.InputType) is { } type && !Context.Shapes.Of(type).HasCopies && Assumptions.IsPlain(collection) && IsPlainKey(key)
            ? Answer(question, ImmutableArray.Create(collection, key), at)
            : null;

    private TermValue? Answer(Question question, ImmutableArray<Value> asked, IOperation at)
    {
        var answer = Answer(asked.Length > 0 && Assumptions.IsPlain(asked[0]) ? WithLength(question, at) : question, asked);
        NoteFound(answer);
        return answer;
    }

    private TermValue? Answer(Question question, ImmutableArray<Value> asked)
    {
        _hasAnswers = true;
        return new TermValue(TermKind.Member, question, asked) is { IsTooDeep: false } answer ? answer : null;
    }

    /// <summary>The value may have changed, and with it what was found out by asking it, or what it leads to.</summary>
    private void ForgetAnswersOf(Value changed)
    {
        ForgetPut(changed);
        if (_hasAnswers && changed is not ConstantValue && (S.Facts.Keys.Any(key => key.Contains(IsStale)) || S.Holds(IsStale)))
            S.Rewrite(value => IsStale(value) ? new UnknownValue(Ids.Of(null, value, "before")) : null);

        bool IsStale(Value value) => value is TermValue { Kind: TermKind.Member, Data: Question, Arguments: [var asked, ..] } && asked.Contains(changed.Equals);
    }

    /// <summary>A callee can change what it is passed: a list or an array, not a number, nor what it only sees as a sequence.</summary>
    private static bool MayChange(IParameterSymbol? parameter) => parameter?.Type switch
    {
        { SpecialType: SpecialType.System_String or SpecialType.System_Object } => false,
        { TypeKind: TypeKind.Interface, Name: var name } => !name.StartsWith("IReadOnly", StringComparison.Ordinal) && name is not ("IEnumerable" or "IAsyncEnumerable"),
        { IsValueType: true, Name: var name } => name is "Span" or "Memory" or "ArraySegment",
        _ => true,
    };

    /// <summary>Whether code from the block on, here or in the callers, may ask the question again.</summary>
    private static bool IsAskedFrom(Frame frame, int block, Question question)
    {
        for (var current = frame; current is not null; (block, current) = (current.CallerBlock, current.Caller))
        {
            if (current.Body.Liveness.IsAsked(block, question))
                return true;
        }

        return false;
    }

    /// <summary>Forgets what nobody will ask again.</summary>
    private void ForgetAnswers(State state, Frame frame, int block)
    {
        if (_hasAnswers)
            state.Forget(key => key.Contains(part => part is TermValue { Kind: TermKind.Member, Data: Question question } && !IsAskedFrom(frame, block, question) && !state.Variables.Values.Any(held => held.Contains(part.Equals))));
    }
}
