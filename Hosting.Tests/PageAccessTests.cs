using System.Net;
using Microsoft.AspNetCore.Authorization;

namespace MemTrace.Hosting.Tests;

/// <summary>All requests come over loopback. A middleware gives them the address of their header <c>Caller</c>.</summary>
public sealed class PageAccessTests : HostTest
{
    private const string Remote = "203.0.113.7";

    [Theory]
    [InlineData("Caller", "127.0.0.2", true)]
    [InlineData("Caller", "::1", true)]
    [InlineData("Caller", "::ffff:127.0.0.1", true)]
    [InlineData("Caller", "none", true)]
    [InlineData("Host", "LOCALHOST:5000", true)]
    [InlineData("Host", "app.localhost", true)]
    [InlineData("Host", "[::1]:5000", true)]
    [InlineData("Caller", Remote, false)]
    [InlineData("Host", "rebound.example", false)]
    [InlineData("Host", "localhost.example", false)]
    [InlineData("Forwarded", $"for={Remote}", false)]
    [InlineData("x-forwarded-for", Remote, false)]
    [InlineData("X-Original-For", "127.0.0.1", false)]
    [InlineData("X-Real-IP", Remote, false)]
    public async Task ByDefault_OnlyLocalCallersAreAnswered(string header, string value, bool isLocal)
    {
        await StartWithAsync(app => app.MapMemTrace());

        foreach (string path in (string[])["/debug/memory", "/debug/memory/json"])
        {
            (HttpStatusCode status, string body) = await GetAsync(path, header, value);

            Assert.Equal(isLocal ? HttpStatusCode.OK : HttpStatusCode.Forbidden, status);
            Assert.Equal(
                !isLocal,
                body.Contains("RequireAuthorization() or AllowAnonymous()", StringComparison.Ordinal)
            );
        }
    }

    [Theory]
    [InlineData("/debug/memory")]
    [InlineData("/debug/memory/json")]
    public async Task OutputCacheOfTheApplication_KeepsNoAnswerForOtherCallers(string path)
    {
        Builder.Services.AddOutputCache(options => options.AddBasePolicy(policy => policy.Cache()));
        await StartWithAsync(app =>
        {
            app.UseOutputCache();
            app.MapMemTrace();
        });

        Assert.Equal(HttpStatusCode.OK, (await GetAsync(path, "Caller", "127.0.0.1")).Status);
        Assert.Equal(HttpStatusCode.Forbidden, (await GetAsync(path, "Caller", Remote)).Status);
    }

    [Theory]
    [InlineData("/anonymous/json")]
    [InlineData("/policy/json")]
    [InlineData("/group/page/json")]
    public async Task WithARuleOfItsOwn_RemoteCallersAreAnswered(string path)
    {
        Builder.Environment.EnvironmentName = Environments.Production;
        Builder.Services.AddAuthorization();
        await StartWithAsync(app =>
        {
            app.MapMemTrace("/anonymous").AllowAnonymous();
            app.MapMemTrace("/policy").RequireAuthorization(policy => policy.RequireAssertion(_ => true));
            app.MapGroup("/group").AllowAnonymous().MapMemTrace("/page").AllowAnonymous();
        });

        Assert.Equal(HttpStatusCode.OK, (await GetAsync(path, "Caller", Remote)).Status);
    }

    [Theory]
    [InlineData("/public/page/json")]
    [InlineData("/customers/page/json")]
    public async Task RuleOfARouteGroup_DoesNotOpenThePage(string path)
    {
        Builder.Services.AddAuthorization();
        await StartWithAsync(app =>
        {
            app.MapGroup("/public").AllowAnonymous().MapMemTrace("/page");
            app.MapGroup("/customers")
                .RequireAuthorization(policy => policy.RequireAssertion(_ => true))
                .MapMemTrace("/page");
        });

        Assert.Equal(HttpStatusCode.Forbidden, (await GetAsync(path, "Caller", Remote)).Status);
    }

    [Fact]
    public async Task PublicRouteGroup_DoesNotSwitchOffThePagesAuthorization()
    {
        Builder.Services.AddAuthorization().AddAuthentication().AddBearerToken();
        await StartWithAsync(app =>
            app.MapGroup("/public").AllowAnonymous().MapMemTrace("/page").RequireAuthorization()
        );

        Assert.Equal(HttpStatusCode.Unauthorized, (await GetAsync("/public/page/json", "Caller", Remote)).Status);
    }

    [Theory]
    [InlineData("Production")]
    [InlineData("Staging")]
    public async Task OutsideDevelopment_ALocalCallerMayBeAProxy_AndIsRefused(string environment)
    {
        Builder.Environment.EnvironmentName = environment;
        await StartWithAsync(app => app.MapMemTrace());

        foreach (string path in (string[])["/debug/memory", "/debug/memory/json"])
            Assert.Equal(HttpStatusCode.Forbidden, (await GetAsync(path, "Caller", "127.0.0.1")).Status);
    }

    [Fact]
    public async Task FallbackPolicyThatTheCallerMeets_DoesNotOpenThePage()
    {
        Builder.Services.AddAuthorization(options =>
            options.FallbackPolicy = new AuthorizationPolicyBuilder().RequireAssertion(_ => true).Build()
        );
        await StartWithAsync(app => app.MapMemTrace());

        Assert.Equal(HttpStatusCode.Forbidden, (await GetAsync("/debug/memory/json", "Caller", Remote)).Status);
    }

    [Fact]
    public async Task Page_AddsToTheContentSecurityPolicyOfTheHost()
    {
        await StartAsync(map: app =>
        {
            app.Use(
                (context, next) =>
                {
                    context.Response.Headers.ContentSecurityPolicy = "frame-ancestors 'none'";
                    return next(context);
                }
            );
            app.MapMemTrace();
        });

        using HttpResponseMessage page = await Http.GetAsync("/debug/memory", Token);

        Assert.Equal(
            ["frame-ancestors", "default-src"],
            page.Headers.GetValues("Content-Security-Policy").Select(policy => policy.Split(' ')[0])
        );
    }

    private Task StartWithAsync(Action<WebApplication> map) =>
        StartAsync(map: app =>
        {
            app.Use(
                (context, next) =>
                {
                    if ((string?)context.Request.Headers["Caller"] is { } caller)
                        context.Connection.RemoteIpAddress = caller == "none" ? null : IPAddress.Parse(caller);
                    return next(context);
                }
            );
            map(app);
        });

    private async Task<(HttpStatusCode Status, string Body)> GetAsync(string path, string header, string value)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path) { Headers = { { header, value } } };
        using HttpResponseMessage response = await Http.SendAsync(request, Token);
        return (response.StatusCode, await response.Content.ReadAsStringAsync(Token));
    }
}
