using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.Net.Http.Headers;

namespace MemTrace.Hosting;

/// <summary>Serves the page as one constant document. Its policy lets the browser run nothing else.</summary>
internal static class PageEndpoint
{
    private static readonly string s_style = ReadResource("page.css");
    private static readonly string s_script = ReadResource("page.js");
    private static readonly string s_html = ReadResource("page.html")
        .Replace("/* page.css */", s_style, StringComparison.Ordinal)
        .Replace("/* page.js */", s_script, StringComparison.Ordinal);
    private static readonly string s_policy =
        $"default-src 'none'; connect-src 'self'; img-src data:; style-src '{Hash(s_style)}'; script-src '{Hash(s_script)}'";

    public static Task HandleAsync(HttpContext context)
    {
        context.Response.ContentType = "text/html; charset=utf-8";
        context.Response.Headers.Append(HeaderNames.ContentSecurityPolicy, s_policy);
        return context.Response.WriteAsync(s_html, context.RequestAborted);
    }

    private static string ReadResource(string name)
    {
        using var reader = new StreamReader(typeof(PageEndpoint).Assembly.GetManifestResourceStream(name)!);
        // Browsers normalize line endings before they hash.
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }

    private static string Hash(string source) =>
        "sha256-" + Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(source)));
}
