using System.Collections;
using System.Reflection;

namespace MemTrace.Analyzers.Tests.Collections;

/// <summary>What a class of <see cref="OperationProgram.Uncounted"/> does in a fixed series of calls.</summary>
/// <param name="Log">The results, the exceptions, and the contents after each call.</param>
/// <param name="Miscounts">The calls after which a new counter differs from a recount.</param>
internal sealed record OperationRun(List<string> Log, List<string> Miscounts)
{
    private const BindingFlags Private = BindingFlags.NonPublic | BindingFlags.Instance;

    public static async Task<OperationRun> OfAsync(Assembly program)
    {
        Type type = program.GetType("C")!;
        var (holder, random, run) = (Activator.CreateInstance(type)!, new Random(1), new OperationRun([], []));
        for (int step = 0; step < 120; step++)
        {
            var (id, method) = (random.Next(7), random.GetItems(["Put", "PutKnown", "Change"], 1)[0]);
            try
            {
                object[] arguments = method == "Change" ? [id, run.Log] : [id];
                await (
                    type.GetMethod(method)!.Invoke(holder, BindingFlags.DoNotWrapExceptions, null, arguments, null)
                        as Task
                    ?? Task.CompletedTask
                );
            }
            catch (SystemException failure)
            {
                run.Log.Add(failure.GetType().Name);
            }

            List<int> sizes = [.. SizesIn(Read(holder, "_held"))];
            // The order in a bag depends on the thread.
            run.Log.Add($"{method}({id}), turn {Read(holder, "_turn")}: {string.Join(' ', sizes.Order())}");
            if (Read(holder, "_heldBytes") is long counted && counted != sizes.Sum())
                run.Miscounts.Add($"{counted} after {run.Log[^1]}");
        }

        return run;
    }

    private static object? Read(object owner, string field) =>
        owner.GetType().GetField(field, Private)?.GetValue(owner);

    private static IEnumerable<int> SizesIn(object? value) =>
        value switch
        {
            null or int => [],
            byte[] data => [data.Length],
            IEnumerable items => items.Cast<object>().SelectMany(SizesIn),
            // An entry, a pair, a tuple, a priority queue or a channel.
            _ => SizesIn(
                ((string[])["Data", "Value", "UnorderedItems"])
                    .Select(name => value.GetType().GetProperty(name))
                    .OfType<PropertyInfo>()
                    .FirstOrDefault()
                    is { } part
                    ? part.GetValue(value)
                    : value.GetType().GetField("Item1")?.GetValue(value)
                        ?? Read(value, "_items")
                        ?? throw new NotSupportedException($"{value}")
            ),
        };
}
