using System.Reflection;

namespace MemTrace.Sanitizer.Running;

/// <summary>Ctrl+C and SIGTERM end a process without its exit event. The API for them is newer than .NET Standard.</summary>
internal static class StopSignals
{
    // A registration ends when it is collected.
    private static readonly List<object> s_registrations = [];

    /// <summary>Runs an action for each such signal that no earlier handler has canceled. It does nothing before .NET 6.</summary>
    public static void OnStop(Action action)
    {
        if (
            Type.GetType("System.Runtime.InteropServices.PosixSignalRegistration")?.GetMethod("Create")
            is not { } create
        )
            return;

        Action<object> handler = context =>
        {
            if (context.GetType().GetProperty("Cancel")?.GetValue(context) is not true)
                action();
        };
        try
        {
            foreach (string signal in new[] { "SIGINT", "SIGTERM" })
                s_registrations.Add(
                    create.Invoke(null, [Enum.Parse(create.GetParameters()[0].ParameterType, signal), handler])
                );
        }
        catch (TargetInvocationException failure) when (failure.InnerException is PlatformNotSupportedException)
        {
            // A browser or a phone has no such signals.
        }
    }
}
