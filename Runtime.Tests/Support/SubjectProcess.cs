using System.Diagnostics;

namespace MemTrace.Tests.Support;

/// <summary>Runs the program in <c>Subject/</c>, for tests that need other settings of the runtime.</summary>
internal static class SubjectProcess
{
    public static string AssemblyPath { get; } = Path.Combine(AppContext.BaseDirectory, "MemTrace.Tests.Subject.dll");

    /// <summary>Returns the lines that it has printed. It must succeed.</summary>
    /// <param name="command">Its argument.</param>
    /// <param name="variables">Environment variables, as <c>NAME=VALUE</c>.</param>
    public static Task<string[]> RunAsync(string command, params string[] variables)
    {
        var start = new ProcessStartInfo("dotnet", [AssemblyPath, command]);
        foreach (string[] parts in variables.Select(variable => variable.Split('=')))
            start.Environment[parts[0]] = parts[1];
        return ChildProcess.RunAsync(start);
    }
}
