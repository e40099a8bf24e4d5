using System.Reflection;
using MemTrace.Tool.Tests.Engines;

namespace MemTrace.Tool.Tests.Recounting;

/// <summary>One life of an engine under random calls. It is recounted whenever a call ends or awaits.</summary>
internal sealed class EngineRun(EngineProgram program, EngineInstance instance, Random random)
{
    private const int Calls = 40;
    private const int Keys = 3;

    private readonly List<Task> _waiting = [];

    /// <summary>Only the rest of the run shows which buffers a waiting call still uses, so the readings are finished last.</summary>
    private readonly List<Func<Reading>> _readings = [];

    public List<Reading> Run()
    {
        // Each life prefers other methods, so that collections are full in some and empty in others.
        MethodInfo[] methods =
        [
            .. instance
                .Engine.GetType()
                .GetMethods(BindingFlags.Instance | BindingFlags.Public | BindingFlags.DeclaredOnly)
                .Where(method => !method.IsSpecialName && method.Name != nameof(IDisposable.Dispose))
                .OrderBy(method => method.Name, StringComparer.Ordinal)
                .SelectMany(method => Enumerable.Repeat(method, random.Next(2) == 0 ? 1 : 4)),
        ];
        for (int call = 1; call <= Calls; call++)
        {
            Call(methods[random.Next(methods.Length)]);
            bool mayOverlap = program.AllowsOverlap && call < Calls;
            while (instance.Peer.IsAwaited && !(mayOverlap && random.Next(3) == 0))
                Step("an await", instance.Peer.Resume);
        }

        Assert.Empty(_waiting);

        // A fix may add a disposal that empties the fields, which is no change of behavior.
        Read("Dispose" + FailureOf(() => (instance.Engine as IDisposable)?.Dispose()), showsContent: false);
        return _readings.ConvertAll(finish => finish());
    }

    private static string FailureOf(Action action) =>
        Record.Exception(action) is { } failure ? $" ({failure.GetType().Name})" : "";

    private void Call(MethodInfo method)
    {
        // No two calls get the same array, so each buffer is counted once.
        for (long id = 0; id <= Keys; id++)
            instance.PutInCache(id, NewBuffer());
        object[] arguments = [.. method.GetParameters().Select(parameter => NewArgument(parameter.ParameterType))];
        Step(method.Name, () =>
        {
            if (method.Invoke(instance.Engine, BindingFlags.DoNotWrapExceptions, null, arguments, null) is Task task)
                _waiting.Add(task);
        });
    }

    private void Step(string name, Action action)
    {
        int earlierReads = instance.Peer.Reads.Count;
        string failure = FailureOf(action);
        if (_waiting.Find(task => task.IsFaulted) is { } failed)
            failure = $" ({failed.Exception!.InnerException!.GetType().Name})";
        _waiting.RemoveAll(task => task.IsCompleted);
        string written = string.Join(' ', instance.Peer.Reads.Skip(earlierReads).Select(buffer => buffer.Length));
        Read($"{name}{failure}, wrote [{written}], {_waiting.Count} waiting", showsContent: true);
    }

    private void Read(string step, bool showsContent)
    {
        var stored = BufferWalk.From([instance.Engine], instance.Services);
        var inFlight = BufferWalk.From(
            [.. _waiting, .. instance.Peer.Sending],
            [instance.Engine, .. instance.Services]
        );
        var (counted, isNegative, earlierReads) = (
            instance.ReadCount(),
            instance.HasNegativeAccount(),
            instance.Peer.Reads.Count
        );

        // A watch measures its field, and not what a waiting call has taken out of it.
        HashSet<byte[]> owedInFlight = instance.HasWatch ? [] : inFlight;
        _readings.Add(() =>
            new(
                showsContent ? $"{step}, {stored.Sum(buffer => buffer.Length)} in fields" : step,
                counted,
                Least: stored
                    .Union(owedInFlight.Intersect(instance.Peer.Reads.Skip(earlierReads)))
                    .Sum(buffer => buffer.Length),
                Most: stored.Union(inFlight).Sum(buffer => buffer.Length + program.Overhead),
                isNegative
            )
        );
    }

    private byte[] NewBuffer() => new byte[random.Next(1, 8) * EngineProgram.BlockSize];

    private object NewArgument(Type type) =>
        type == typeof(long) ? 1L + random.Next(Keys)
        : type == typeof(bool) ? random.Next(2) == 0
        : type == typeof(long[]) ? Enumerable.Range(1, random.Next(Keys + 1)).Select(id => (long)id).ToArray()
        : type == typeof(byte[]) ? (object)NewBuffer()
        : new ReadOnlyMemory<byte>(NewBuffer());
}
