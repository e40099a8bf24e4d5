using System.Diagnostics;
using System.Net;
using System.Reflection;
using MemTrace.Tests;

namespace RaftStore.Tests;

/// <summary>The tests that start processes. They are in one class so that only one cluster runs at a time.</summary>
public sealed class ClusterTests(ITestOutputHelper output)
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact, LongTest]
    public async Task Faults_LoseNoWrite_AndKeepTheTraceExactAndUnderItsLimit()
    {
        using var cluster = new LocalCluster();
        var run = new FaultRun(cluster, output.WriteLine, Token);

        await run.RunAsync(2 << 20, Enum.GetValues<Fault>());
        await run.RunAsync(MemoryBudget.MinBytes, [Fault.StallApplier]);
    }

    [Fact, LongTest]
    public async Task Command_ServesKeysAndThePage_UntilItIsStopped()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "The test sends a Unix signal.");
        using Process demo = Start("--seconds", "1", "--stay");
        try
        {
            List<string> lines = [];
            while (await demo.StandardOutput.ReadLineAsync(Token) is { } line && !line.Contains("Ctrl+C"))
                lines.Add(line);
            List<Uri> pages =
            [
                .. lines
                    .SelectMany(line => line.Split(' '))
                    .Where(word => word.StartsWith("http:"))
                    .Select(word => new Uri(word)),
            ];
            Assert.Contains(lines, line => line.Contains("writes/s. Traces:"));
            Assert.Contains(lines, line => line.Contains("─ resident"));
            Assert.Equal(3, pages.Count);
            using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
            Assert.Contains("Trace tree", await http.GetStringAsync(pages[0], Token));
            await CheckWritesAsync(http, pages);

            // SIGINT takes the same path, but a test run in the background inherits it as ignored.
            await demo.SignalAsync("TERM");

            // The nodes share this pipe, so it ends only when they all have exited.
            Assert.Contains(
                "traces are zero",
                await demo.StandardOutput.ReadToEndAsync(Token).WaitAsync(Wait.Deadline, Token)
            );
        }
        finally
        {
            demo.Kill(entireProcessTree: true);
        }
    }

    [Fact, LongTest]
    public async Task Soak_StartsWithItsDocumentedCommand()
    {
        Assembly tests = typeof(ClusterTests).Assembly;
        string configuration = tests.GetCustomAttribute<AssemblyConfigurationAttribute>()!.Configuration;
        DirectoryInfo files = Directory.CreateTempSubdirectory();
        var start = new ProcessStartInfo("dotnet", ["run", "--no-build", "-c", configuration, "--", "soak"])
        {
            WorkingDirectory = Path.Combine(AppContext.BaseDirectory, "../../.."),
            RedirectStandardOutput = true,
            Environment =
            {
                ["MEMTRACE_LONG_TESTS"] = null,
                ["TMPDIR"] = files.FullName,
                ["TMP"] = files.FullName,
            },
        };
        using Process soak = Process.Start(start)!;
        try
        {
            Assert.Contains("0 lost, drift 0 bytes", await soak.StandardOutput.ReadLineAsync(Token));
        }
        finally
        {
            soak.Kill(entireProcessTree: true);
            await soak.StandardOutput.ReadToEndAsync(Token);
            files.Delete(recursive: true);
        }
    }

    [Theory]
    [InlineData("--seconds", "soon")]
    [InlineData("--limit-kib", "255")]
    public async Task BadArgument_IsNamed(string option, string value)
    {
        using Process demo = Start(option, value);

        Assert.StartsWith($"{option} is '{value}', but", await demo.StandardError.ReadToEndAsync(Token));
        await demo.WaitForExitAsync(Token);
        Assert.Equal(1, demo.ExitCode);
    }

    private static async Task CheckWritesAsync(HttpClient http, List<Uri> nodes)
    {
        (string Path, int Bytes, HttpStatusCode Status)[] writes =
        [
            ("ключ?version=1", 0, HttpStatusCode.NoContent),
            ("ключ?version=1", 0, HttpStatusCode.NoContent),
            ("ключ?version=1", 1, HttpStatusCode.Conflict),
            ("ключ?version=3", 1, HttpStatusCode.Conflict),
            ("ключ?version=2", 8193, HttpStatusCode.RequestEntityTooLarge),
            ("ключ?version=2", 8192, HttpStatusCode.NoContent),
            ("ключ", 1, HttpStatusCode.BadRequest),
            ($"{new string('ю', 128)}?version=1", 1, HttpStatusCode.BadRequest),
        ];
        int attempt = 0;
        foreach ((string path, int bytes, HttpStatusCode expected) in writes)
        {
            HttpStatusCode status = default;
            await Wait.UntilAsync(
                "the leader answers",
                async () =>
                {
                    var address = new Uri(nodes[attempt++ % nodes.Count], $"/keys/{path}");
                    using HttpResponseMessage response = await http.PutAsync(
                        address,
                        new ByteArrayContent(new byte[bytes]),
                        Token
                    );
                    status = response.StatusCode;
                    return status != HttpStatusCode.ServiceUnavailable;
                },
                Token
            );
            Assert.Equal(expected, status);
        }
    }

    private static Process Start(params string[] arguments) =>
        Process.Start(
            new ProcessStartInfo("dotnet", [typeof(Demo).Assembly.Location, .. arguments])
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;
}
