using System.Diagnostics;

namespace MemTrace.Tests.Subject;

/// <summary>A program whose leaks no object of a test leads to.</summary>
public static class Themes
{
    private static readonly List<HelpPage> s_pages = [];
    private static readonly List<CancellationTokenSource> s_requests = [];
    private static readonly CancellationTokenSource s_stopping = new();
    private static readonly AsyncLocal<byte[]> s_ambient = new();

    [ThreadStatic]
    private static List<byte[]>? s_scratch;

    public static event Action? Changed;

    public static void Subscribe() => Changed += new CartView().Repaint;

    public static void SubscribeAgain() => Changed += Raise;

    public static void Reset() => Changed = null;

    public static void Raise() => Changed?.Invoke();

    public static void AddPage() => s_pages.Add(new([new byte[100]]));

    public static void Scratch() => (s_scratch ??= []).Add(new byte[1000]);

    public static void Register()
    {
        s_ambient.Value = new byte[1000];
        s_stopping.Token.Register(Raise);
    }

    public static void Link()
    {
        var request = new CancellationTokenSource();
        s_requests.Add(CancellationTokenSource.CreateLinkedTokenSource(s_stopping.Token, request.Token));
    }

    public static void Listen() => _ = new DiagnosticListener("themes");

    public static async Task SleepAsync(byte[] body)
    {
        await Task.Delay(TimeSpan.FromHours(1)).ConfigureAwait(false);
        GC.KeepAlive(body);
    }
}

public sealed class CartView
{
    private int _frames;

    public void Repaint() => _frames++;
}

public sealed record HelpPage(IReadOnlyList<byte[]> Images)
{
    public byte[] Title { get; } = new byte[40];

    public Version Edition { get; } = new();
}

public sealed class Heartbeat : IDisposable
{
    private readonly Timer _timer;

    public Heartbeat() => _timer = new(Beat, null, TimeSpan.FromHours(1), TimeSpan.FromHours(1));

    public void Dispose() => _timer.Dispose();

    private void Beat(object? state) => GC.KeepAlive(_timer);
}
