using System.Reflection;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>
/// Calls the public methods of a class <c>C</c> in a seeded order. After each call, its counters and its trace must add up to its
/// property <c>Held</c>. A class without that property keeps nothing, and must count a copy while it writes it to a stream.
/// </summary>
internal sealed class OwnCacheRun
{
    /// <summary>The cache and the budget that the class may use.</summary>
    public const string Library = """
        public sealed class Blobs
        {
            [LendsMemory] public byte[] Get(string key) => new byte[10 * key.Length];
            [LendsMemory] public ReadOnlyMemory<byte> Peek(string key) => new byte[10 * key.Length];
            [TracksMemory] public byte[] Copy(string key) => new byte[10 * key.Length];
            [TracksMemory] public byte[]? Find(string key) => key.Length > 1 ? new byte[key.Length] : null;
            [TracksMemory] public ReadOnlyMemory<byte> CopyMemory(string key) => new byte[10 * key.Length];
            [TracksMemory] public List<byte> CopyList(string key) => new(new byte[10 * key.Length]);
            [TracksMemory] public string CopyText(string key) => new('a', 10 * key.Length);
            [TracksMemory] public MemoryStream Open(string key) => new(new byte[10 * key.Length]);

            public bool TryCopy(string key, [TracksMemory, NotNullWhen(true)] out byte[]? copy)
            {
                copy = key.Length > 1 ? new byte[key.Length] : null;
                return copy is not null;
            }
        }

        public sealed class Budget(MemoryTrace trace)
        {
            public void Charge([ReportsMemory] long bytes) => trace.Add(bytes);
            public void Refund([ReleasesMemory] long bytes) => trace.Subtract(bytes);

            public bool TryCharge([ReportsMemory(When = true)] long bytes)
            {
                trace.Add(bytes < 30 ? bytes : 0);
                return bytes < 30;
            }
        }
        """;

    private const int Calls = 80;
    private const BindingFlags Declared = BindingFlags.Instance | BindingFlags.DeclaredOnly;

    private readonly Random _random = new(1);
    private readonly MemoryTrace _trace = new("test");
    private readonly object _subject;
    private readonly PropertyInfo? _held;

    private OwnCacheRun(Type type) => (_subject, _held) = (Create(type), type.GetProperty("Held"));

    /// <summary>What each call returned, threw, wrote and left in the object.</summary>
    public List<string> Results { get; } = [];

    public List<string> Miscounts { get; } = [];

    /// <summary>How many writes had bytes that were not counted in addition to <c>Held</c>.</summary>
    public int UncountedWrites { get; private set; }

    /// <summary>The trace without its gauges, which a timer reads.</summary>
    private long Charged => WithoutGauges(_trace.Snapshot());

    public long Held => (long?)_held?.GetValue(_subject) ?? 0;

    public long Counted =>
        Charged
        + _subject
            .GetType()
            .GetFields(Declared | BindingFlags.NonPublic)
            .Where(counter => counter.IsDefined(typeof(CountsMemoryAttribute)))
            .Sum(counter => (long)counter.GetValue(_subject)!);

    public static async Task<OwnCacheRun> OfAsync(FixWorkspace workspace)
    {
        Type type = (await workspace.LoadAsync()).GetType("C")!;
        MethodInfo[] methods =
        [
            .. type.GetMethods(Declared | BindingFlags.Public)
                .Where(method =>
                    method
                        is {
                            IsSpecialName: false,
                            Name: not (nameof(IDisposable.Dispose) or nameof(IAsyncDisposable.DisposeAsync))
                        }
                ),
        ];
        var run = new OwnCacheRun(type);
        for (int i = 0; i < Calls; i++)
            await run.CallAsync(methods[run._random.Next(methods.Length)]);
        return run;
    }

    /// <summary>The bytes in the trace with its gauges, in the class's own properties for its counters, and in the program's <c>Roots.Default</c>.</summary>
    public long Visible()
    {
        var root = (MemoryTrace)_subject.GetType().Assembly.GetType("Roots")!.GetField("Default")!.GetValue(null)!;
        root.Measure();
        _trace.Measure();
        var readers = _subject
            .GetType()
            .GetProperties()
            .Where(reader => reader.Name.EndsWith("Bytes", StringComparison.Ordinal));
        return _trace.TotalBytes + root.TotalBytes + readers.Sum(reader => (long)reader.GetValue(_subject)!);
    }

    /// <summary>Disposes the object twice, and returns what is left in the trace.</summary>
    public async Task<long> EndAsync()
    {
        for (int i = 0; i < 2; i++)
        {
            if (_subject is IAsyncDisposable owner)
                await owner.DisposeAsync();
            else
                (_subject as IDisposable)?.Dispose();
        }

        return Charged;
    }

    private static long WithoutGauges(MemoryTraceSnapshot node) =>
        node.OwnBytes - node.MeasuredBytes + node.Children.Sum(WithoutGauges);

    private async Task CallAsync(MethodInfo method)
    {
        object? result = null;
        object?[] arguments = ArgumentsOf(method);
        Exception? thrown = await Xunit.Record.ExceptionAsync(async () =>
        {
            result = method.Invoke(_subject, arguments);
            if (result is Task task)
                await task;
        });
        long held = Held;
        object? shown = result is byte[] bytes ? bytes.Length : result as IConvertible;
        Results.Add($"{method.Name}: {shown}{thrown?.GetBaseException().GetType()}, holds {held}");
        if (Counted != held)
            Miscounts.Add($"{method.Name} leaves {held} bytes, counted as {Counted}");
    }

    private void OnWrite(int bytes)
    {
        Results.Add($"wrote {bytes}");
        if (_held is null && Counted < bytes)
            Miscounts.Add($"{bytes} bytes are in use, counted as {Counted}");
        if (Counted < bytes + (long?)_held?.GetValue(_subject))
            UncountedWrites++;
    }

    private object Create(Type type) => Activator.CreateInstance(type, ArgumentsOf(type.GetConstructors().Single()))!;

    private object?[] ArgumentsOf(MethodBase method) =>
        [.. method.GetParameters().Select(parameter => parameter.IsOut ? null : ValueOf(parameter.ParameterType))];

    private object ValueOf(Type type) =>
        type.Name switch
        {
            nameof(String) => new string('k', _random.Next(1, 5)),
            nameof(Boolean) => _random.Next(2) == 0,
            nameof(Int32) => _random.Next(4),
            nameof(CancellationToken) => new CancellationToken(canceled: _random.Next(3) == 0),
            nameof(MemoryTrace) => _trace,
            nameof(Stream) => new Peer(OnWrite),
            _ => type == typeof(byte[]) ? new byte[_random.Next(1, 50)] : Create(type),
        };

    private sealed class Peer(Action<int> onWrite) : MemoryStream
    {
        public override void Write(byte[] buffer, int offset, int count) => onWrite(count);

        public override void WriteByte(byte value) => onWrite(1);
    }
}
