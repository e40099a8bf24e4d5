using System.Buffers;
using System.Globalization;
using System.Reflection;
using System.Runtime.Loader;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace MemTrace.Hosting;

/// <summary>The types at which the sizing of an entry stops. Their objects belong to the process, and most lead to all of it.</summary>
internal static class Infrastructure
{
    private static readonly Type[] s_types =
    [
        typeof(MemberInfo),
        typeof(Module),
        typeof(Assembly),
        typeof(AssemblyLoadContext),
        typeof(CultureInfo),
        typeof(Thread),
        typeof(ExecutionContext),
        typeof(SynchronizationContext),
        typeof(TaskScheduler),
        typeof(ITimer),
        typeof(CancellationTokenSource),
        typeof(ArrayPool<byte>),
        typeof(ArrayPool<char>),
        typeof(MemoryPool<byte>),
        typeof(JsonSerializerOptions),
        typeof(JsonTypeInfo),
        typeof(HttpMessageHandler),
        typeof(MemoryTrace),
    ];

    public static bool Includes(Type type) => Array.Exists(s_types, type.IsAssignableTo);
}
