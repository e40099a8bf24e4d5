using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>Decides which counts belong to one run of a sweep, from its creation to its disposal. Thread-safe.</summary>
/// <remarks>
/// A tree that the run has created is wholly its own. In any other tree, it has the counts of its own flow: the code that its
/// execution context reaches, and the requests of the servers that it has created.
/// </remarks>
internal sealed class RunScope : IDisposable
{
    // No static field has an initializer, so that a count outside of a sweep tests nothing but this one.
    private static int s_openScopes;

    private readonly IDisposable _servers;
    private volatile RunCounts? _counts = new();

    /// <summary>The calling method and all that it starts become the run's flow.</summary>
    public RunScope()
    {
        Interlocked.Increment(ref s_openScopes);
        _servers = DiagnosticListener.AllListeners.Subscribe(new Observer<DiagnosticListener>(JoinRequestsOf));
        Owners.OfFlow.Value = this;
    }

    public RunCounts Counts => _counts ?? throw new ObjectDisposedException(nameof(RunScope));

    /// <summary>The counts of the run that is counting at this node now, if there is one.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static RunCounts? CountsAt(MemoryTrace node) => s_openScopes == 0 ? null : FindCounts(node.Root);

    public static void NoteNewTree(MemoryTrace root)
    {
        if (s_openScopes > 0 && Owners.OfFlow.Value is { } scope && !IsInStaticConstructor())
            Owners.OfTree.Add(root, scope);
    }

    public void Dispose()
    {
        _counts = null;
        _servers.Dispose();
        Interlocked.Decrement(ref s_openScopes);
    }

    private static RunCounts? FindCounts(MemoryTrace root) =>
        (Owners.OfTree.TryGetValue(root, out RunScope? creator) ? creator._counts : null)
        ?? Owners.OfFlow.Value?._counts;

    // A static field's trace is that of all tests, whichever has used it first.
    private static bool IsInStaticConstructor() =>
        Array.Exists(new StackTrace().GetFrames(), frame => DiagnosticMethodInfo.Create(frame)?.Name == ".cctor");

    // A server does not pass the context of its creator on to its requests. It raises this event in the flow of each.
    private void JoinRequestsOf(DiagnosticListener server)
    {
        if (server.Name != "Microsoft.AspNetCore" || Owners.OfFlow.Value != this)
            return;

        server.Subscribe(new Observer<KeyValuePair<string, object?>>(_ => Owners.OfFlow.Value = this), static name =>
            name == "Microsoft.AspNetCore.Hosting.BeginRequest"
        );
    }

    private static class Owners
    {
        public static readonly AsyncLocal<RunScope?> OfFlow = new();
        public static readonly ConditionalWeakTable<MemoryTrace, RunScope> OfTree = [];
    }

    private sealed class Observer<T>(Action<T> onNext) : IObserver<T>
    {
        public void OnNext(T value) => onNext(value);

        public void OnError(Exception error) { }

        public void OnCompleted() { }
    }
}
