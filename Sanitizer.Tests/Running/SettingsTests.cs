using MemTrace.Sanitizer.Running;
using MemTrace.Tour.Sdk;

namespace MemTrace.Sanitizer.Tests.Running;

public sealed class SettingsTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void RelativeReportFolder_IsBesideTheFile()
    {
        Write("App", "net11.0", "error", "reports");

        Assert.Equal(
            new Settings("App", "net11.0", LeaksAreErrors: true, Path.Combine(_folder.Path, "reports")),
            Settings.Read("missing", _folder.Path)
        );
    }

    [Fact]
    public void MissingFile_AsksForThePackage() => Assert.Contains("Add the package MemTrace.Analyzers", Error());

    [Fact]
    public void DamagedFile_IsNamed()
    {
        Write("App");

        Assert.Contains($"{Settings.FileName}' is damaged", Error());
    }

    private void Write(params string[] lines) =>
        File.WriteAllLines(Path.Combine(_folder.Path, Settings.FileName), lines);

    private string Error() => Assert.Throws<InvalidOperationException>(() => Settings.Read(_folder.Path)).Message;
}
