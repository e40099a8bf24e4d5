using MemTrace.Analyzers.Tests.Programs;
using MemTrace.Analyzers.Tests.Rules;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Services;

/// <summary>What the light bulb does about the faults of the service with leases.</summary>
[LongTest]
public sealed class LeaseFixTests
{
    private static readonly Service s_service = Service.Read("Shipper");

    [Theory]
    [InlineData("part-overwritten", "if (_parts.TryGetValue(number, out var oldPart)) oldPart.Lease.Dispose();")]
    [InlineData("expired-not-disposed", "if (_uploads.Remove(id, out var oldUpload)) oldUpload.Dispose();")]
    [InlineData("shutdown-drain", "write.Lease.Dispose();")]
    [InlineData("retry-dropped", "_retry?.Dispose();")]
    public async Task LostLease_IsDisposedWhereItLeaves(string fault, string newCode)
    {
        var (workspace, warning) = await OpenAsync(fault);
        var before = (await workspace.TextAsync()).Split('\n').ToList();

        await workspace.ApplyAsync(Assert.Single(await workspace.ActionsAsync(warning)));

        var added = (await workspace.TextAsync()).Split('\n').Where(line => !before.Remove(line));
        Assert.Equal(newCode, string.Join(' ', added.Select(line => line.Trim())));
        Assert.DoesNotContain(await workspace.FindingsAsync(), IsWarning);
    }

    [Fact]
    public async Task BytesThatOutliveTheirLease_GetNoCountOutsideTheBudget()
    {
        var (workspace, warning) = await OpenAsync("bytes-outlive-lease");

        Assert.Equal("Accept this holder", Assert.Single(await workspace.ActionsAsync(warning)).Title);
    }

    private static bool IsWarning(Diagnostic finding) => finding.Severity == DiagnosticSeverity.Warning;

    private static async Task<(FixWorkspace, Diagnostic)> OpenAsync(string fault)
    {
        var source = s_service.Faults.Single(one => one.Name == fault).ApplyTo(s_service.Source);
        var workspace = await FixWorkspace.CreateAsync([source]);
        workspace.Set("MemTracePools", "false");
        workspace.Annotate(new StoredProgram(fault, "", 0, source).Annotations);
        return (workspace, Assert.Single(await workspace.FindingsAsync(), IsWarning));
    }
}
