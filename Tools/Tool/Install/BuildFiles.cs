using System.Text.RegularExpressions;
using System.Xml.Linq;
using MemTrace.CodeFixes.Counting;
using MemTrace.Tool.Projects;

namespace MemTrace.Tool.Install;

/// <summary>The edits to MSBuild files. One file in the root has the packages, and each project imports it.</summary>
internal sealed partial class BuildFiles(InstallLayout layout)
{
    public const string PackagesFile = "MemTrace.Packages.targets";

    private const string DirectoryTargets = "Directory.Build.targets";

    private readonly SortedDictionary<string, XmlFile> _files = new(StringComparer.Ordinal);

    public IEnumerable<FileChange> Changes => _files.Values.Select(file => file.Change);

    /// <summary>Writes the file with the packages. One that exists keeps the user's edits, and gets what this version needs.</summary>
    public void AddPackages()
    {
        const string Property = "MemTracePackageVersion";
        var path = Path.Combine(layout.Root, PackagesFile);
        var file = Open(path, Template());
        file.SetValue(
            file.Elements(Property).FirstOrDefault(element => !element.IsEmpty)
                ?? throw new BadInputException(
                    $"'{path}' does not set {Property}. Delete the file, and run the command again."
                ),
            ToolPackages.Version
        );

        // In a file without the analyzers' own package, an older framework would get no package, and its gate would pass.
        if (file.Elements("PackageReference").Any(one => (string?)one.Attribute("Include") == ToolPackages.Analyzers))
            file.Replace(OldestFrameworkOfRuntime(), $"{RuntimePackage.OldestFramework}");

        var targets = file.Elements("Target").Select(NameOf).ToList();
        foreach (var target in XElement.Parse(Template()).Elements("Target").ExceptBy(targets, NameOf))
            file.Append(target);

        static string? NameOf(XElement target) => (string?)target.Attribute("Name");
    }

    /// <summary>MSBuild reads only the nearest <c>Directory.Build.targets</c>, so that one gets the import.</summary>
    /// <param name="project">The project file.</param>
    /// <param name="readsDirectoryTargets">If not, the project file itself gets the import.</param>
    public void AddImport(string project, bool readsDirectoryTargets)
    {
        var path = readsDirectoryTargets ? layout.NearestFile(project, DirectoryTargets) : project;
        var file = Open(path, NewDirectoryTargets());
        var importedPaths = file.Elements("Import").Select(import => (string?)import.Attribute("Project") ?? "");
        if (importedPaths.Any(imported => imported.EndsWith(PackagesFile, StringComparison.Ordinal)))
            return;

        // A nested file may also import the one above it, and MSBuild warns of a second import.
        file.Append(
            new(
                "Import",
                new XAttribute("Project", layout.RelativeTo(path, PackagesFile)),
                new XAttribute("Condition", "'$(_MemTracePackagesImported)' != 'true'")
            )
        );
    }

    /// <summary>The property is in the project file, so that it survives a move or a new name of the project.</summary>
    public void RequireCache(string project)
    {
        const string Property = "MemTraceRequiresCache";
        var file = Open(project, "");
        if (!file.Elements(Property).Any())
            file.Append(new("PropertyGroup", new XElement(Property, "true")));
    }

    private static string Template()
    {
        using var reader = new StreamReader(typeof(BuildFiles).Assembly.GetManifestResourceStream(PackagesFile)!);
        return reader.ReadToEnd();
    }

    /// <summary>The new file would hide one above the root. That one may serve other solutions too, so it is imported and not edited.</summary>
    private string NewDirectoryTargets()
    {
        const string Above = $"$([MSBuild]::GetPathOfFileAbove('{DirectoryTargets}', '$(MSBuildThisFileDirectory)..'))";
        var hidesAnother = Folders
            .UpFrom(Path.GetDirectoryName(layout.Root))
            .Any(folder => File.Exists(Path.Combine(folder, DirectoryTargets)));
        var import = hidesAnother ? $"  <Import Project=\"{Above}\"\n          Condition=\"Exists({Above})\" />\n" : "";
        return $"<Project>\n{import}</Project>\n";
    }

    private XmlFile Open(string path, string initialText) =>
        _files.TryGetValue(path, out var file) ? file : _files[path] = XmlFile.Open(path, initialText);

    /// <summary>A major version before the runtime's, in the two conditions that choose between the packages, and in their comment.</summary>
    [GeneratedRegex(
        """(?<=Include="MemTrace(\.Analyzers)?"[^>]*'\$\(TargetFrameworkVersion\)', '|MemTrace needs \.NET )(\d|10)(?=\.)"""
    )]
    private static partial Regex OldestFrameworkOfRuntime();
}
