using System.Reflection;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;

namespace MemTrace.Manual.Tests;

/// <summary>Calls the classes of an example with a full cache, and does what their attributes ask of a caller.</summary>
internal sealed class ExampleRun : IDisposable
{
    public const int PayloadBytes = EntryCount * EntryBytes;

    private const int EntryCount = 100;
    private const int EntryBytes = 10_000;

    private readonly List<CachedEntries> _toRelease = [];

    public ExampleRun()
    {
        for (int index = 1; index <= EntryCount; index++)
            Cache.Append([new LogEntry(index, term: 1, type: 0, new byte[EntryBytes])]);
    }

    public EntryCache Cache { get; } = new(new MemoryTrace("cache"));

    /// <summary>The node that the example reports to. The cache has a node of its own.</summary>
    public MemoryTrace Trace { get; } = new("apply");

    public static Assembly Load(Compilation compilation)
    {
        using var image = new MemoryStream();
        var result = compilation.Emit(image, cancellationToken: TestContext.Current.CancellationToken);
        Assert.True(result.Success, string.Join('\n', result.Diagnostics));
        return Assembly.Load(image.ToArray());
    }

    public async Task CallEveryMethodAsync(string source)
    {
        const BindingFlags Declared = BindingFlags.Public | BindingFlags.Instance | BindingFlags.DeclaredOnly;
        foreach (Type type in Load(UserProgram.Compile(source)).ExportedTypes.Where(type => !type.IsAbstract))
        {
            ConstructorInfo constructor = type.GetConstructors().Single();
            object instance = constructor.Invoke([.. constructor.GetParameters().Select(Argument)]);
            foreach (MethodInfo method in type.GetMethods(Declared))
            {
                object?[] arguments = [.. method.GetParameters().Select(Argument)];
                object? result = method.Invoke(instance, arguments);
                if (result is Task task)
                    await task;

                IEnumerable<object?> outputs = arguments.Where((_, index) => method.GetParameters()[index].IsOut);
                foreach (CachedEntries returned in outputs.Append(result).OfType<CachedEntries>())
                {
                    Trace.Report(returned);
                    returned.Dispose();
                }
            }
        }

        _toRelease.ForEach(copy => copy.Dispose());
    }

    public void Dispose() => Cache.Dispose();

    private object? Argument(ParameterInfo parameter) =>
        parameter.Name switch
        {
            _ when parameter.IsOut => null,
            "cache" => Cache,
            "trace" => Trace,
            "first" or "index" => 1L,
            "end" => EntryCount + 1L,
            "peer" => Stream.Null,
            "paused" => true,
            "apply" => (Action<LogEntry>)(_ => { }),
            "entries" => CopyFor(parameter),
            _ => throw new NotSupportedException($"Add a value for the example's parameter '{parameter.Name}'."),
        };

    private CachedEntries CopyFor(ParameterInfo parameter)
    {
        CachedEntries copy = Cache.CopyRange(1, EntryCount + 1);
        OwnsMemoryAttribute? owns = parameter.GetCustomAttribute<OwnsMemoryAttribute>();
        if (owns is null)
            _toRelease.Add(copy);
        else if (owns.Portion == MemoryPortion.None)
            Trace.Report(copy);
        return copy;
    }
}
