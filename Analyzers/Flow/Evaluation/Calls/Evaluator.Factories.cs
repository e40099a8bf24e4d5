using System.Linq;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Code that is not followed and returns what a delegate makes, <c>retry.Run(() => cache.Take())</c>: a <c>T Run&lt;T>(Func&lt;T> make)</c> has nowhere else to get a <c>T</c> from.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>The copies that one run of the delegate makes; null of any other call, and where the delegate has to do with copies that are there already, as it may run more than once.</summary>
    private Value? MadeByFactory(IOperation at, IMethodSymbol method, Passed[] arguments)
    {
        var declared = method.OriginalDefinition;
        if (ResultIn(declared.ReturnType) is not ITypeParameterSymbol { TypeParameterKind: TypeParameterKind.Method } result || IsSystem(method.ContainingType) || !Context.Shapes.Of(method.ReturnType).HasCopies ||
            arguments.Where(argument => Names(declared.Parameters[argument.Ordinal].Type, result)).ToArray() is not [{ Value: TermValue { Data: IMethodSymbol function } factory } passed] ||
            declared.Parameters[passed.Ordinal].Type is not INamedTypeSymbol { DelegateInvokeMethod: { } invoke } || !SymbolEqualityComparer.Default.Equals(ResultIn(invoke.ReturnType), result) ||
            !Acquires(factory) || CopiesOfDelegates(factory).Any(copy => !copy.IsBorrowed) || !OnlyMakes(declared, arguments, passed))
        {
            return null;
        }

        var made = InvokeClosure(factory, [.. function.Parameters.Select(parameter => Unknown(at, parameter.Name))], at);
        return made is not null && TypeShapes.TaskResult(method.ReturnType) is not null ? AsTask(made) : made;

        static ITypeSymbol ResultIn(ITypeSymbol type) => TypeShapes.TaskResult(type) ?? type;

        static bool Names(ITypeSymbol type, ITypeSymbol parameter) =>
            SymbolEqualityComparer.Default.Equals(type, parameter) || (type is INamedTypeSymbol generic && generic.TypeArguments.Any(argument => Names(argument, parameter))) || (type is IArrayTypeSymbol array && Names(array.ElementType, parameter));
    }

    /// <summary>What remembers results, <c>GetOrCreate(key, make)</c>, may give one that somebody has had before; what is passed other delegates or copies is followed as any call is.</summary>
    private bool OnlyMakes(IMethodSymbol method, Passed[] arguments, Passed factory) =>
        !method.Name.StartsWith("Get", System.StringComparison.Ordinal) && arguments.All(other => other.Ordinal == factory.Ordinal || (!IsClosure(other.Value) && CopiesIn(other.Value).Count == 0));
}
