using System.IO.Compression;
using System.Xml.Linq;

namespace MemTrace.Packages.Tests.Builds;

/// <summary>The packages, packed from what this build made, in a feed of their own.</summary>
public sealed class PackageFeed(string folder)
{
    public string Folder => folder;

    /// <summary>Copies a package that the repository's build restored, so that no test needs a registry.</summary>
    public void AddRestored(string packageId)
    {
        foreach (string package in Directory.GetFiles(Path.Combine(Repository.PackageCache, packageId), "*.nupkg", SearchOption.AllDirectories))
        {
            File.Copy(package, Path.Combine(Folder, Path.GetFileName(package)));
        }
    }

    /// <summary>Adds a package that has only these files.</summary>
    public void Add(string packageId, params IEnumerable<(string Name, string Content)> files)
    {
        string manifest = $"<package><metadata><id>{packageId}</id><version>1.0.0</version></metadata></package>";
        using ZipArchive package = ZipFile.Open(Path.Combine(Folder, packageId + ".1.0.0.nupkg"), ZipArchiveMode.Create);
        foreach ((string name, string content) in files.Append((packageId + ".nuspec", manifest)))
        {
            using StreamWriter entry = new(package.CreateEntry(name).Open());
            entry.Write(content);
        }
    }

    /// <summary>Paths of all entries of a package, in ordinal order.</summary>
    public IReadOnlyList<string> Entries(string packageId)
    {
        using ZipArchive package = ZipFile.OpenRead(PackagePath(packageId));
        return [.. package.Entries.Select(entry => entry.FullName).Order(StringComparer.Ordinal)];
    }

    /// <summary>The package's manifest; elements are found by their local name, whatever the schema's version.</summary>
    public XElement Manifest(string packageId)
    {
        using ZipArchive package = ZipFile.OpenRead(PackagePath(packageId));
        using Stream manifest = package.GetEntry(packageId + ".nuspec")!.Open();
        return XElement.Load(manifest);
    }

    private string PackagePath(string packageId) =>
        Directory.GetFiles(Folder, "*.nupkg").Single(path => IsVersionOf(packageId, Path.GetFileNameWithoutExtension(path)));

    private static bool IsVersionOf(string packageId, string fileName) =>
        fileName.StartsWith(packageId + ".", StringComparison.Ordinal) && char.IsAsciiDigit(fileName[packageId.Length + 1]);
}
