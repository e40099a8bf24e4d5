using System.Diagnostics.CodeAnalysis;

namespace MemTrace;

/// <summary>One run of a <see cref="FaultSweep"/>. All members are safe from any thread.</summary>
public sealed class FaultRun
{
    private readonly FaultInjector _injector;

    internal FaultRun(FaultInjector injector) => _injector = injector;

    /// <summary>The token that the run cancels. Pass it wherever a caller could cancel.</summary>
    public CancellationToken Token => _injector.Token;

    /// <summary>Returns an object that stands for something outside of the program. Its calls are where faults happen.</summary>
    /// <remarks>
    /// Properties, events, <c>Dispose</c>, <c>Close</c> and methods with <see cref="ReleasesMemoryAttribute"/> never fail.
    /// A <see cref="Stream"/> or an <see cref="IAsyncEnumerable{T}"/> that a method returns is wrapped too.
    /// </remarks>
    /// <typeparam name="T">An interface, an abstract class or a delegate type.</typeparam>
    /// <param name="outside">It gets each call that does not fail.</param>
    /// <param name="failure">Makes the exception of a call that fails. The default is an <see cref="IOException"/>.</param>
    /// <exception cref="ArgumentNullException"><paramref name="outside"/> is null.</exception>
    /// <exception cref="ArgumentException"><typeparamref name="T"/> is a concrete class.</exception>
    [RequiresDynamicCode(WrapperEmitter.NeedsDynamicCode)]
    [RequiresUnreferencedCode(WrapperEmitter.NeedsDynamicCode)]
    public T Wrap<T>(T outside, Func<Exception>? failure = null)
        where T : class
    {
        ArgumentNullException.ThrowIfNull(outside);
        if (!typeof(T).IsAbstract && !typeof(T).IsSubclassOf(typeof(Delegate)))
        {
            throw new ArgumentException(
                $"{HolderNames.OfType(typeof(T))} is a concrete class. Name its interface or abstract class, as in Wrap<Stream>(file).",
                nameof(outside)
            );
        }

        return (T)new Wrapper(_injector, failure).Wrap(typeof(T), outside);
    }
}
