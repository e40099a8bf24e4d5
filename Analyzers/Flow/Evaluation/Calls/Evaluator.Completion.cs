using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Channels and blocking collections that are read until they are complete: then nothing is in them, and nothing will be.</summary>
internal sealed partial class Evaluator
{
    /// <summary><c>while (!_queue.IsCompleted)</c>, <c>while (!_channel.Reader.Completion.IsCompleted)</c>; null of anything else.</summary>
    private Value? ReadCompletion(IPropertyReferenceOperation asked, Value instance)
    {
        var queue = asked.Property.ContainingType.Name == "BlockingCollection" ? instance
            : asked.Instance is IPropertyReferenceOperation { Property: { Name: "Completion", ContainingType.Name: "ChannelReader" }, Instance: { } reader } ? Evaluate(reader)
            : null;
        if (queue is null || S.Object<ContainerObject>(queue) is not { Acquires: null } container)
            return null;
        if (container.IsEmpty == false || (container.IsExact && container.AllItems.Any()) || !_choices.Either())
            return Value.False;
        Assumptions.BecomeEmpty(S, queue);
        return Value.True;
    }

    /// <summary>A function that is looked at by itself knows of a channel that it captures, or of its writer, how the declaration has made it.</summary>
    private static bool IsUnbounded(ISymbol captured, SyntaxNode declaration) =>
        declaration is VariableDeclaratorSyntax { Initializer.Value: var made } && Writes.In(FunctionOf(declaration), captured.Name).All(write => write.Kind == WriteKind.Declared) &&
        (made is MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Writer", Expression: var channel } ? channel.Meant : made) is InvocationExpressionSyntax call && CalledMembers.NameOf(call.Expression) == "CreateUnbounded";

    /// <summary>A call throws instead of taking effect. Taking from a queue does so once that is complete, or where the waiting is cancelled.</summary>
    private void MayThrow(IInvocationOperation call, Value? receiver)
    {
        if (call.TargetMethod is not { Name: "Take" or "ReadAsync", ContainingType.Name: "BlockingCollection" or "ChannelReader" } || receiver is null || S.Object<ContainerObject>(receiver) is not { Acquires: null } ||
            !IsObserved(Frame) || Context.Compilation.GetTypeByMetadataName("System.InvalidOperationException") is not { } invalid)
        {
            MayThrow(call);
            return;
        }

        // What says that a channel is closed is derived from it.
        var closed = call.TargetMethod.Name == "Take" ? invalid : Context.Compilation.GetTypeByMetadataName("System.Threading.Channels.ChannelClosedException") ?? invalid;
        var complete = S.Clone();
        Assumptions.BecomeEmpty(complete, receiver);
        var thrown = new Thrown(false, closed, call.Syntax, ImmutableArray<ControlFlowRegion>.Empty);
        _throws.Add((complete, thrown));
        if (call.Arguments.Any(argument => argument.ArgumentKind != ArgumentKind.DefaultValue))
            _throws.Add((S.Clone(), thrown with { Type = null, OtherThan = ImmutableArray.Create<ITypeSymbol>(invalid) }));
    }

    /// <summary>Whoever is handed <c>_channel.Reader.ReadAllAsync()</c> takes out what is there: nothing of it stays with the owner.</summary>
    private Value TakenOut(State state, Value value, IOperation at)
    {
        if (!value.Contains(part => IsRead(state, part)))
            return value;
        var outer = S;
        S = state;
        var taken = value.Rewrite(part =>
        {
            if (!IsRead(S, part) || S.Object<ContainerObject>(((TermValue)part)[0]) is not { } queue)
                return null;
            var items = queue.AllItems.ToArray();
            var read = MakeContainer(at.Syntax, items, isExact: false, part: "taken out");
            S.Put(queue with { Items = EquatableArray<Value>.Empty, Keyed = EquatableArray<KeyedItem>.Empty, IsExact = true, IsEmpty = true, Count = null });
            foreach (var item in items)
                Unown(item, at);
            return read;
        });
        S = outer;
        return taken;
    }

    private static bool IsRead(State state, Value part) => part is TermValue { Kind: TermKind.Slice, Data: SliceKind.Drain } read && state.Object<ContainerObject>(read[0]) is { Owner: not null };
}
