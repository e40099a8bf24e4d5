using MemTrace.Tour.Sdk;
using Spectre.Console;

namespace MemTrace.Tour.Steps;

/// <summary>Packs both packages into a feed in a temporary folder.</summary>
internal sealed class PackStep : TourStep
{
    public override string Title => "Pack MemTrace and MemTrace.Analyzers";

    public override async Task<string> TakeAsync(Workshop workshop)
    {
        // The packages are optimized in Debug too, and 'dotnet test' then finds them built.
        DotNetResult packed = await workshop.RunInRepositoryAsync(
            "Packing", "pack", "Samples/Tour/Packages.slnf", "-c", "Debug", "-o", workshop.Feed, "--nologo");
        if (packed.ExitCode != 0)
        {
            throw new UnexpectedOutcomeException($"Packing failed:\n{packed.Output}");
        }

        FileInfo[] packages = [.. new DirectoryInfo(workshop.Feed).GetFiles("*.nupkg").OrderBy(file => file.Name, StringComparer.Ordinal)];
        foreach (FileInfo package in packages)
        {
            workshop.Console.MarkupLineInterpolated($"  {package.Name} [grey]{package.Length:N0} bytes[/]");
        }

        return packages.Length == 2
            ? "Two packages in a local feed."
            : throw new UnexpectedOutcomeException($"Expected two packages, and the feed has {packages.Length}.");
    }
}
