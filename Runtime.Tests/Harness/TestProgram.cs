using Xunit.MicrosoftTestingPlatform;
using Xunit.Runner.InProc.SystemConsole;

[assembly: TestFramework(typeof(OwnProcessFramework))]

namespace MemTrace.Testing;

/// <summary>The entry point that xunit would generate, and one more command.</summary>
internal static class TestProgram
{
    public static int Main(string[] args) =>
        args is [OwnProcess.Command, string testClass, string method, .. string[] arguments]
            ? OwnProcess.Run(testClass, method, arguments)
            : RunXunitAsync(args).GetAwaiter().GetResult();

    private static Task<int> RunXunitAsync(string[] args) =>
        args.Any(argument => argument is "-automated" or "@@")
            ? ConsoleRunner.Run(args)
            : TestPlatformTestFramework.RunAsync(args, SelfRegisteredExtensions.AddSelfRegisteredExtensions);
}
