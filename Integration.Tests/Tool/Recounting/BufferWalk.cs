using System.Collections;
using System.Reflection;

namespace MemTrace.Tool.Tests.Recounting;

/// <summary>Finds the buffers that objects keep. It shares no code with the runtime's walk.</summary>
internal static class BufferWalk
{
    public const BindingFlags Members = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    public static HashSet<byte[]> From(IEnumerable<object?> roots, IEnumerable<object> excluded)
    {
        HashSet<byte[]> buffers = [];
        HashSet<object> seen = new(excluded, ReferenceEqualityComparer.Instance);
        Stack<object?> work = new(roots);
        while (work.TryPop(out object? value))
        {
            if (value is byte[] buffer)
                buffers.Add(buffer);
            else if (value is not null && !value.GetType().IsPrimitive && seen.Add(value))
                foreach (object? part in PartsOf(value))
                    work.Push(part);
        }

        return buffers;
    }

    private static IEnumerable PartsOf(object value) =>
        value switch
        {
            // The task of a waiting call has that call's variables.
            Task => new[] { value.GetType().GetField("StateMachine", Members)?.GetValue(value) },

            // The fields of a concurrent queue can still have elements that were removed.
            IEnumerable elements => elements,
            _ when value is Delegate || value.GetType().Assembly == typeof(MemoryTrace).Assembly =>
                Array.Empty<object>(),
            _ => value.GetType().GetFields(Members).Select(field => field.GetValue(value)),
        };
}
