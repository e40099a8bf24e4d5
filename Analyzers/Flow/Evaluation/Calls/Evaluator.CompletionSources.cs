using System;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Completion sources: who completes them, and whether they may be complete already.</summary>
internal sealed partial class Evaluator
{
    private Value MakeSource(IObjectCreationOperation creation) =>
        KnownSource(MakeContainer(creation.Syntax, Array.Empty<Value>()), creation.Syntax.Parent?.Parent);

    /// <summary>A source as its variable's uses tell of it, also where a function that is looked at by itself captures the variable.</summary>
    private Value KnownSource(Value source, SyntaxNode? declaration)
    {
        if (IsCompletedByOne(declaration) && S.Object<ContainerObject>(source) is { } own)
            S.Put(own with { RefusesNothing = true });
        return source;
    }

    /// <summary>What else completes a source than a result; the source takes no result after it.</summary>
    private Value? CompleteSource(IInvocationOperation call, IMethodSymbol method, Value? receiver, Value[] values)
    {
        if (S.Object<ContainerObject>(receiver) is not { } source)
            return null;
        switch (method.Name)
        {
            case "SetResult" or "TrySetResult" or "SetException" or "SetCanceled" when source.Owner is null && CopiesIn(receiver).Exists(copy => copy.Site.Kind == SiteKind.OwnedField):
                return CompleteWaiter(call, receiver!, values);
            case "SetFromTask" or "TrySetFromTask" when values is [TermValue { Kind: TermKind.Task } task]:
                if (method.Name == "TrySetFromTask" && !source.RefusesNothing && !_choices.Either())
                    return Value.False;
                AddItem(receiver!, task[0], call);
                Complete(receiver!, call);
                return Value.True;
            // An owned one that can still be given up has no result.
            case "TrySetException" or "TrySetCanceled" when source.Owner is not null || CopiesIn(receiver).Exists(copy => copy.Site.Kind == SiteKind.OwnedField):
                if (source.IsEmpty == false || !_choices.Either())
                    return Value.False;
                Assumptions.BecomeEmpty(S, receiver!);
                return Value.True;
            case "SetException" or "SetCanceled" or "TrySetException" or "TrySetCanceled":
                if (source is { RefusesNothing: true, IsMany: false })
                    S.Set(FailureOf(receiver!, method.ContainingType), FailedFromStart(call));
                S.Put(source with { RefusesNothing = false });
                return null;
            default:
                return null;
        }
    }

    /// <summary>A source that was taken out of an owned field to be completed had no result; who waits for its task gets the one that it is given.</summary>
    private ConstantValue CompleteWaiter(IInvocationOperation call, Value source, Value[] values)
    {
        var portion = CopiesIn(source).Find(copy => copy.Site.Kind == SiteKind.OwnedField)?.Site.Portion ?? MemoryPortion.All;
        Assumptions.BecomeEmpty(S, source);
        if (call.TargetMethod.Name == "TrySetResult" && !_choices.Either())
            return Value.False;
        if (call.TargetMethod.Name.EndsWith("Result", StringComparison.Ordinal))
            Move(values.FirstOrDefault(), portion, call.Syntax.GetLocation());
        return Value.True;
    }

    /// <summary>Where a source that was failed keeps its task.</summary>
    private static Variable FailureOf(Value source, INamedTypeSymbol type) => Variable.Of(source, type);

    /// <summary>Nothing more goes into the source, channel or queue: who waited for that goes on.</summary>
    private void Complete(Value source, IOperation at)
    {
        if (S.Object<ContainerObject>(source) is { RefusesNothing: true } open)
            S.Put(open with { RefusesNothing = false });
        TakeUp(source, at);
    }

    /// <summary>A local variable's source that is given to nobody, and that one function alone completes: what went before there is known.</summary>
    private static bool IsCompletedByOne(SyntaxNode? declaration)
    {
        if (declaration is not VariableDeclaratorSyntax { Identifier.ValueText: var name } || declaration.FirstAncestorOrSelf<MemberDeclarationSyntax>() is not { } member)
            return false;
        var uses = member.DescendantNodes().OfType<IdentifierNameSyntax>().Where(identifier => identifier.Identifier.ValueText == name && identifier.Parent is not AssignmentExpressionSyntax { Right: BaseObjectCreationExpressionSyntax })
            .Select(identifier => identifier.Parent is MemberAccessExpressionSyntax access && access.Expression == identifier ? access : null).ToArray();
        return uses.All(use => use is not null) &&
               uses.Where(use => use!.Name.Identifier.ValueText.Contains("Set")).Select(use => FunctionOf(use!)).Distinct().Count() == 1;
    }

    /// <summary>Wraps what it is given, puts it where nothing is yet, or takes something out of a collection: nothing that could fail.</summary>
    /// <param name="method">What is called.</param>
    /// <param name="target">What it is called on, as an extension too.</param>
    private bool OnlyHolds(IMethodSymbol method, Value? target) => IsSystem(method.ContainingType) && (method.ContainingType.Name, method.Name) switch
    {
        ("Interlocked" or "Volatile", _) or ("Tuple" or "ValueTuple" or "KeyValuePair", "Create") or (_, "FromResult" or "FromException" or "FromCanceled" or "TrySetResult") => true,
        (_, "Clear" or "Remove" or "RemoveAt") => (!Context.Options.AllExceptions || IsOwnedCollection(target)) && method.ContainingType.ContainingNamespace is { Name: "Collections" } or { ContainingNamespace.Name: "Collections" },
        (_, "Dequeue" or "Pop" or "TryDequeue" or "TryPop" or "TryRemove") => Context.Options.AllExceptions && IsOwnedCollection(target),
        (_, "SetResult") => S.Object<ContainerObject>(target) is { RefusesNothing: true },
        (_, "ToArray" or "ToList" or "AsReadOnly") => S.Object<ContainerObject>(target) is { Acquires: null },
        _ => method is { MethodKind: MethodKind.Constructor, Parameters.Length: 1, ContainingType.IsValueType: true },
    };

    /// <summary>To discharge what it holds and then take that out is how an owner is to do it, even where any call may throw.</summary>
    private bool IsOwnedCollection(Value? target) => S.Object<ContainerObject>(target) is { Owner: not null };
}
