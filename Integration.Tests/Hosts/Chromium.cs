using PuppeteerSharp;

namespace MemTrace.Hosts.Tests;

internal static class Chromium
{
    public const int DeadlineMilliseconds = 120_000;

    /// <summary>Skips the test if no browser is configured.</summary>
    public static Task<IBrowser> LaunchAsync(int width)
    {
        string? path = Environment.GetEnvironmentVariable("MEMTRACE_CHROMIUM");
        Assert.SkipWhen(path is null, "Set MEMTRACE_CHROMIUM to the path of Chromium or Chrome.");

        // Chromium's sandbox does not start as root.
        string[] sandbox = Environment.IsPrivilegedProcess ? ["--no-sandbox"] : [];
        return Puppeteer.LaunchAsync(
            new LaunchOptions
            {
                ExecutablePath = path,
                Timeout = DeadlineMilliseconds,
                DefaultViewport = new ViewPortOptions { Width = width, Height = 800 },
                Args =
                [
                    .. sandbox,
                    "--disable-gpu",
                    "--disable-quic",
                    "--disable-background-networking",
                    "--disable-component-update",
                    "--no-proxy-server",
                    "--host-resolver-rules=\"MAP * ~NOTFOUND, EXCLUDE 127.0.0.1\"",
                ],
            }
        );
    }
}
