using System.Reflection;
using MemTrace.Analyzers.Tests.Differential.Execution;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Vocabulary;

namespace MemTrace.Analyzers.Tests.Differential.Judging;

/// <summary>Runs an owner from its construction to its disposal, with up to three calls of its public methods between them, in any order.</summary>
internal static class Life
{
    /// <summary>What the class is called that a program consists of, if it is judged by its lives.</summary>
    public const string ClassName = "Keeper";

    private const int MaxCalls = 3;

    /// <summary>Whether a program is such an owner.</summary>
    public static bool IsLivedBy(SyntaxNode root) => root.ChildNodes().FirstOrDefault() is ClassDeclarationSyntax { Identifier.ValueText: ClassName };

    /// <summary>One life. The copies that its methods are passed are made at site zero; those that they hand out are taken over.</summary>
    /// <returns>The exception that ended it before the disposal was over, or null.</returns>
    public static Exception? Run(Type type, Ledger ledger)
    {
        using var turns = new OneAtATime();
        var methods = type.GetMethods(BindingFlags.Public | BindingFlags.Instance).Where(method => method.DeclaringType == type || method.Name == nameof(IDisposable.Dispose)).OrderBy(method => method.Name, StringComparer.Ordinal)
            .ToLookup(method => method.Name is nameof(IDisposable.Dispose) or nameof(IAsyncDisposable.DisposeAsync));
        var others = methods[false].ToArray();
        var keeper = Activator.CreateInstance(type, new Cache(), new Trace(), new Sink());
        for (var calls = 0; calls < MaxCalls && ledger.Choices.Next(others.Length + 1) is > 0 and var chosen; calls++)
        {
            // Its caller may catch what a method throws, and go on.
            if (Call(others[chosen - 1]) is { } thrown && (thrown is OutOfFuelException or NeverEndsException || Ledger.IsUnmeant(thrown)))
                return thrown;
        }

        return Call(methods[true].First());

        Exception? Call(MethodInfo method)
        {
            var parameters = method.GetParameters();
            var arguments = Array.ConvertAll(parameters, parameter => Argument(parameter, ledger));
            try
            {
                var result = turns.ResultOf(method.Invoke(keeper, BindingFlags.DoNotWrapExceptions, null, arguments, null));
                ledger.Transcript?.Return(result);
                foreach (var (parameter, argument) in parameters.Zip(arguments))
                {
                    if (parameter.IsOut)
                        TakeOver(argument, parameter.GetCustomAttribute<TracksMemoryAttribute>()?.Portion);
                    else if (result is false)
                        TakeOver(argument, parameter.GetCustomAttribute<OwnsMemoryAttribute>()?.Portion);
                }

                foreach (var one in result as IEnumerable<object?> is { } many and not LedgerCopy ? many : [result])
                    TakeOver(one, method.GetCustomAttribute<TracksMemoryAttribute>()?.Portion);
                return null;
            }
            catch (Exception exception)
            {
                ledger.Transcript?.Throw(exception);
                // Whether it had taken over by then, nobody knows.
                foreach (var copy in CopiesIn.Value(arguments))
                    copy.IsInCallersHands = true;
                return exception;
            }
        }
    }

    private static void TakeOver(object? value, MemoryPortion? portion)
    {
        foreach (var copy in CopiesIn.Value(value))
        {
            if (portion == MemoryPortion.None)
                copy.HandOverRelease();
            else if (portion is not null)
                copy.HandOver();
        }
    }

    private static object? Argument(ParameterInfo parameter, Ledger ledger) =>
        parameter.IsOut ? null
        : parameter.ParameterType == typeof(bool) ? ledger.Choices.Next(2) == 1
        : parameter.ParameterType == typeof(int) ? ledger.Choices.Next(2)
        : parameter.ParameterType.GenericTypeArguments is not [var element] ? Copy(parameter.ParameterType, parameter)
        : element == typeof(Batch) ? Two<Batch>(parameter)
        : Two<Lease>(parameter);

    private static List<T> Two<T>(ParameterInfo parameter) where T : LedgerCopy => [(T)Copy(typeof(T), parameter), (T)Copy(typeof(T), parameter)];

    private static LedgerCopy Copy(Type type, ParameterInfo parameter)
    {
        var copy = Ledger.Current.Enter<LedgerCopy>(type == typeof(Batch) ? new Batch() : new Lease(), site: 0);
        if (copy is Lease && parameter.GetCustomAttribute<OwnsMemoryAttribute>()?.Portion == MemoryPortion.None)
            copy.Report(MemoryPortion.All);
        return copy;
    }
}
