using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace MemTrace.Tests.Graphs;

/// <summary>Pauses a chain of methods with seeded variables, and compares what a recount finds with what the collector keeps.</summary>
/// <remarks>
/// The variables are nested structs of buffers and numbers, so each seed has its own layouts. Some are dead at their <c>await</c>.
/// Each buffer has its own length, and each long number is the address of a buffer that no method keeps.
/// </remarks>
[RequiresDynamicCode("Instantiates generic methods, and recounts.")]
internal sealed class PausedSurvey
{
    private const string Row = "await in Frame.PauseAsync";
    private const int RecountsBesideACollection = 2;

    private readonly Random _random;
    private readonly List<WeakReference> _buffers = [];
    private readonly byte[] _decoy = GC.AllocateArray<byte>(1_000_000, pinned: true);
    private readonly TaskCompletionSource _gate = new();

    private PausedSurvey(int seed) => _random = new Random(seed);

    private interface IVariable
    {
        void Fill(PausedSurvey survey);
    }

    private interface IFrame
    {
        Task PauseAsync(PausedSurvey survey, int depth);
    }

    /// <returns>A line for each wrong recount.</returns>
    public static List<string> Run(int seeds)
    {
        List<string> faults = [];
        using var collector = new CollectingThread(Compact, pauseMilliseconds: 2);
        for (int seed = 0; seed < seeds; seed++)
        {
            if (new PausedSurvey(seed).Compare() is { } fault)
                faults.Add($"Paused methods, seed {seed}: {fault}");
        }

        return faults;
    }

    private static void Compact() => GC.Collect(2, GCCollectionMode.Forced, blocking: true, compacting: true);

    private string? Compare()
    {
        Task paused = Call(depth: _random.Next(4));
        Compact();
        long kept = _buffers.Sum(buffer => (buffer.Target as byte[])?.Length ?? 0L);
        for (int disturbed = 0; disturbed < RecountsBesideACollection; )
        {
#pragma warning disable RS0030 // A test calls this in a process of its own.
            int collections = GC.CollectionCount(0);
            MemoryRecount recount = new MemoryTrace("root").Recount(_gate);
            disturbed += GC.CollectionCount(0) == collections ? 0 : 1;
#pragma warning restore RS0030
            (long all, long named) = (
                recount.Holders.Sum(row => row.BufferBytes),
                recount.Holders.Where(row => row.Name == Row).Sum(row => row.BufferBytes)
            );
            if (recount.IsIncomplete || all != kept || named != kept || kept == 0)
                return $"The collector keeps {kept} bytes. {recount}";
        }

        _gate.SetResult();
        paused.Wait();
        return null;
    }

    [UnconditionalSuppressMessage("Trimming", "IL2055", Justification = "The classes have only default constructors.")]
    [UnconditionalSuppressMessage("Trimming", "IL2072", Justification = "The dependency keeps that constructor.")]
    [UnconditionalSuppressMessage("Trimming", "IL2076", Justification = "A struct needs no constructor.")]
    [DynamicDependency(DynamicallyAccessedMemberTypes.All, typeof(Frame<,,>))]
    [MethodImpl(MethodImplOptions.NoInlining)]
    private Task Call(int depth)
    {
        if (depth < 0)
            return _gate.Task;

        Type frame = typeof(Frame<,,>).MakeGenericType(NextType(depth: 4), NextType(depth: 2), NextType(depth: 3));
        return ((IFrame)Activator.CreateInstance(frame)!).PauseAsync(this, depth);
    }

    [UnconditionalSuppressMessage("Trimming", "IL2055", Justification = "A struct needs no constructor.")]
    [UnconditionalSuppressMessage("Trimming", "IL2071", Justification = "A struct needs no constructor.")]
    [UnconditionalSuppressMessage("Trimming", "IL2076", Justification = "A struct needs no constructor.")]
    [DynamicDependency(DynamicallyAccessedMemberTypes.All, typeof(Buffer))]
    [DynamicDependency(DynamicallyAccessedMemberTypes.All, typeof(Address))]
    [DynamicDependency(DynamicallyAccessedMemberTypes.All, typeof(Flag))]
    [DynamicDependency(DynamicallyAccessedMemberTypes.All, typeof(Three<>))]
    [DynamicDependency(DynamicallyAccessedMemberTypes.All, typeof(Optional<>))]
    [DynamicDependency(DynamicallyAccessedMemberTypes.All, typeof(Pair<,>))]
    private Type NextType(int depth) =>
        _random.Next(depth == 0 ? 3 : 9) switch
        {
            0 => typeof(Buffer),
            1 => typeof(Address),
            2 => typeof(Flag),
            3 => typeof(Three<>).MakeGenericType(NextType(depth - 1)),
            4 => typeof(Optional<>).MakeGenericType(NextType(depth - 1)),
            _ => typeof(Pair<,>).MakeGenericType(NextType(depth - 1), NextType(depth - 1)),
        };

    private byte[] NextBuffer()
    {
        byte[] buffer = new byte[128 + _buffers.Count];
        _buffers.Add(new(buffer));
        return buffer;
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private T Next<T>()
        where T : struct, IVariable
    {
        T variable = default;
        variable.Fill(this);
        return variable;
    }

    private sealed class Frame<TFirst, TDead, TLast> : IFrame
        where TFirst : struct, IVariable
        where TDead : struct, IVariable
        where TLast : struct, IVariable
    {
        [RuntimeAsyncMethodGeneration(true)]
        public async Task PauseAsync(PausedSurvey survey, int depth)
        {
            (TFirst first, TDead dead) = (survey.Next<TFirst>(), survey.Next<TDead>());
            (byte[] buffer, TLast last) = (survey.NextBuffer(), survey.Next<TLast>());
            Use(dead);
            Task inner = survey.Call(depth - 1);

            // In a debug build, a method keeps its parameters, and this one leads to the decoy.
            survey = null!;
            await inner.ConfigureAwait(false);
            Use((first, buffer, last));
        }

        [MethodImpl(MethodImplOptions.NoInlining)]
        private static void Use<T>(T variable) => GC.KeepAlive(variable);
    }

    private record struct Buffer(byte[] Bytes) : IVariable
    {
        public void Fill(PausedSurvey survey) => Bytes = survey.NextBuffer();
    }

    private record struct Address(nint Value) : IVariable
    {
        public void Fill(PausedSurvey survey) => Value = Unsafe.As<byte[], nint>(ref Unsafe.AsRef(in survey._decoy));
    }

    private record struct Flag(byte Value) : IVariable
    {
        public void Fill(PausedSurvey survey) => Value = byte.MaxValue;
    }

    private record struct Optional<T>(T? Value) : IVariable
        where T : struct, IVariable
    {
        public void Fill(PausedSurvey survey) => Value = survey._random.Next(3) == 0 ? null : survey.Next<T>();
    }

    private record struct Pair<TLeft, TRight>(TLeft Left, TRight Right) : IVariable
        where TLeft : struct, IVariable
        where TRight : struct, IVariable
    {
        public void Fill(PausedSurvey survey) => (Left, Right) = (survey.Next<TLeft>(), survey.Next<TRight>());
    }

    [InlineArray(3)]
    private struct Three<T> : IVariable
        where T : struct, IVariable
    {
        private T _first;

        public void Fill(PausedSurvey survey)
        {
            for (int at = 0; at < 3; at++)
                this[at] = survey.Next<T>();
        }
    }
}
