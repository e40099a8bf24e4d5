namespace System.Runtime.CompilerServices;

/// <summary>The compiler knows this name. It turns runtime async on or off for one method.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class RuntimeAsyncMethodGenerationAttribute(bool runtimeAsync) : Attribute
{
    /// <summary>Earlier versions of .NET have only state machines.</summary>
#if NET11_0_OR_GREATER
    public const bool WhereSupported = true;
#else
    public const bool WhereSupported = false;
#endif

    public bool RuntimeAsync => runtimeAsync;
}
