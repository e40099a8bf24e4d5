namespace System.Runtime.CompilerServices;

/// <summary>The compiler knows this name. It turns runtime async on or off for one method.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class RuntimeAsyncMethodGenerationAttribute(bool runtimeAsync) : Attribute
{
    public bool RuntimeAsync => runtimeAsync;
}
