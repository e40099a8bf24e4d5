using System.Globalization;

namespace MemTrace.Packages.Tests.Guide;

/// <summary>Stands in for <c>curl</c> and the browser of the guide.</summary>
internal sealed class TileClient(Uri server) : IDisposable
{
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = server };

    /// <summary>Sends the requests of a command without its pauses, and returns the distinct status codes.</summary>
    public async Task<List<int>> CurlAsync(string command)
    {
        HashSet<int> codes = [];
        foreach (var url in Expand(command.Split('"')[^2]))
        {
            using var response = await _http.GetAsync(new Uri(url).PathAndQuery);
            codes.Add((int)response.StatusCode);
        }

        return [.. codes];
    }

    public Task<string> GetAsync(string path) => _http.GetStringAsync(path);

    public async Task DeleteAsync(string path)
    {
        using var response = await _http.DeleteAsync(path);
        response.EnsureSuccessStatusCode();
    }

    public void Dispose() => _http.Dispose();

    /// <summary>A URL can end with a range, such as <c>[1-100]</c>.</summary>
    private static IEnumerable<string> Expand(string url) =>
        url.Split('[', '-', ']') is [var start, var first, var last, ""]
            ? Enumerable.Sequence(Number(first), Number(last), 1).Select(id => $"{start}{id}")
            : [url];

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);
}
