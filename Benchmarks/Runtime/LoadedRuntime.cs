using System.Reflection;
using System.Runtime.Loader;

namespace MemTrace.Benchmarks;

/// <summary>One version of the runtime, in a context of its own. Each call uses a new trace.</summary>
/// <param name="path">Its <c>MemTrace.dll</c>.</param>
internal sealed class LoadedRuntime(string path)
{
    private readonly Type _trace = new AssemblyLoadContext(path)
        .LoadFromAssemblyPath(Path.GetFullPath(path))
        .GetType(typeof(MemoryTrace).FullName!, throwOnError: true)!;

    public void Recount(object root) => Call(nameof(MemoryTrace.Recount), [typeof(object[])], [new[] { root }]);

    /// <summary>Its work does nothing.</summary>
    public void PassGrowthTest(object root)
    {
        Action work = () => { };
        object growth = Call(
            nameof(MemoryTrace.MeasureGrowth),
            [typeof(Action), typeof(object[])],
            [work, new[] { root }]
        );
        growth.GetType().GetMethod(nameof(MemoryGrowth.ThrowIfGrowing))!.Invoke(growth, []);
    }

    private object Call(string method, Type[] parameters, object[] arguments)
    {
        ConstructorInfo constructor = _trace.GetConstructors().MinBy(one => one.GetParameters().Length)!;
        object trace = constructor.Invoke([
            "root",
            .. constructor.GetParameters()[1..].Select(one => one.DefaultValue),
        ]);
        return _trace.GetMethod(method, parameters)!.Invoke(trace, arguments)!;
    }
}
