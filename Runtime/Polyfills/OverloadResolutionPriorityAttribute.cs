#if NET8_0
namespace System.Runtime.CompilerServices;

/// <summary>The attribute of .NET 9. The caller's compiler finds it by name.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class OverloadResolutionPriorityAttribute(int priority) : Attribute
{
    public int Priority => priority;
}
#endif
