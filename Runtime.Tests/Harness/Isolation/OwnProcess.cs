using System.Diagnostics;
using System.Reflection;
using Xunit.Sdk;
using Xunit.v3;

namespace MemTrace.Testing;

/// <summary>Both ends of a test with <see cref="OwnProcessAttribute"/>. The test program starts itself again for that one test.</summary>
public static class OwnProcess
{
    /// <summary>The first argument of that program. The class, the method and each serialized argument follow.</summary>
    public const string Command = "--own-process";

    /// <summary>The program prints this last. Without it, an early exit with the code 0 would pass.</summary>
    private const string Passed = "Passed in its own process.";

    /// <summary>Whether this process runs one such test.</summary>
    public static bool IsCurrent { get; private set; }

    /// <summary>Runs the test in a new process, and fails if it does.</summary>
    public static async Task StartAsync(Type testClass, string method, object?[] arguments)
    {
        string host = Environment.ProcessPath!;
        string[] assembly = Path.GetFileNameWithoutExtension(host) == "dotnet" ? [testClass.Assembly.Location] : [];
        IEnumerable<string> values = arguments.Select(value => SerializationHelper.Instance.Serialize(value));

        string[] lines = await ChildProcess.RunAsync(
            new ProcessStartInfo(host, [.. assembly, Command, testClass.FullName!, method, .. values])
        );

        if (lines is [.., string last] && last.StartsWith(DynamicSkipToken.Value, StringComparison.Ordinal))
            Assert.Skip(last[DynamicSkipToken.Value.Length..]);
        Assert.Equal(Passed, lines.LastOrDefault());
        foreach (string line in lines[..^1])
            TestContext.Current.TestOutputHelper!.WriteLine(line);
    }

    /// <summary>Runs the test in this process, and returns the exit code.</summary>
    public static int Run(string testClass, string method, string[] arguments)
    {
        IsCurrent = true;
        try
        {
            Type type = Assembly.GetEntryAssembly()!.GetType(testClass, throwOnError: true)!;
            Invoke(type, method, Array.ConvertAll(arguments, value => SerializationHelper.Instance.Deserialize(value)));
            Console.WriteLine(Passed);
            return 0;
        }
        catch (SkipException skip)
        {
            Console.WriteLine(skip.Message);
            return 0;
        }
        catch (Exception failure)
        {
            Console.Error.WriteLine(failure);
            return 1;
        }
    }

    private static void Invoke(Type type, string method, object?[] arguments)
    {
        object instance = Activator.CreateInstance(type)!;
        try
        {
            switch (type.GetMethod(method)!.Invoke(instance, BindingFlags.DoNotWrapExceptions, null, arguments, null))
            {
                case Task task:
                    task.GetAwaiter().GetResult();
                    break;
                case not null:
                    throw new NotSupportedException($"'{method}' must return void or a Task.");
            }
        }
        finally
        {
            if (instance is IAsyncDisposable disposable)
                disposable.DisposeAsync().AsTask().GetAwaiter().GetResult();
            else
                (instance as IDisposable)?.Dispose();
        }
    }
}
