using System.Xml;
using System.Xml.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Tool.Projects;

/// <summary>Reads from a project file and its folder what MSBuild has failed to supply. It ignores conditions and imports.</summary>
internal static class ProjectText
{
    public const string ImplicitUsings = """
        global using System;
        global using System.Collections.Generic;
        global using System.IO;
        global using System.Linq;
        global using System.Net.Http;
        global using System.Threading;
        global using System.Threading.Tasks;
        """;

    public static Project Complete(Project project)
    {
        var content = Read(project.FilePath!);
        var folder = Path.GetDirectoryName(project.FilePath)!;
        project = ItemsOf(content, "ProjectReference", folder).Aggregate(project, WithReference);
        return project.HasDocuments ? project : WithFiles(project, content, folder);
    }

    private static Project WithReference(Project project, string path)
    {
        var targets = project
            .Solution.Projects.Where(other => other.FilePath == path)
            .Select(other => other.Id)
            .ToList();
        var users = project
            .Solution.GetProjectDependencyGraph()
            .GetProjectsThatTransitivelyDependOnThisProject(project.Id);
        var isKnown = project.ProjectReferences.Any(reference => targets.Contains(reference.ProjectId));
        var isCycle = users.Append(project.Id).Any(targets.Contains);
        return targets.Count == 0 || isKnown || isCycle ? project : project.AddProjectReference(new(targets[0]));
    }

    private static Project WithFiles(Project project, XElement content, string folder)
    {
        List<string> listed = InputFile.IsApp(project.FilePath!)
            ? [project.FilePath!]
            : [.. ItemsOf(content, "Compile", folder)];
        var usesSdk = content.Attribute("Sdk") is not null;
        foreach (var file in usesSdk || listed.Count == 0 ? listed.Union(SourcesIn(folder)) : listed)
            project = project.AddDocument(Path.GetFileName(file), TextOf(file), filePath: file).Project;
        foreach (var file in Directory.GetFiles(folder, "MemTrace.Annotations*.txt"))
            project = project.AddAdditionalDocument(Path.GetFileName(file), TextOf(file), filePath: file).Project;
        if (usesSdk)
            project = project.AddDocument("GlobalUsings.g.cs", ImplicitUsings).Project;
        return project.WithCompilationOptions(
            new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary, allowUnsafe: true)
        );

        static SourceText TextOf(string file) => SourceText.From(InputFile.Read(file));
    }

    private static IEnumerable<string> SourcesIn(string folder)
    {
        var options = new EnumerationOptions { AttributesToSkip = FileAttributes.Hidden | FileAttributes.ReparsePoint };
        var below =
            from child in Directory.GetDirectories(folder, "*", options)
            where Path.GetFileName(child) is not ("bin" or "obj")
            where Directory.GetFiles(child, "*.csproj", options) is []
            from file in SourcesIn(child)
            select file;
        return Directory.GetFiles(folder, "*.cs", options).Concat(below).Order(StringComparer.Ordinal);
    }

    private static IEnumerable<string> ItemsOf(XElement content, string kind, string folder) =>
        content
            .Descendants(content.Name.Namespace + kind)
            .Attributes("Include")
            .Select(path => Path.GetFullPath(path.Value.Replace('\\', '/'), folder))
            .Where(File.Exists)
            .Distinct();

    private static XElement Read(string path)
    {
        try
        {
            return XElement.Parse(InputFile.Read(path));
        }
        catch (Exception failure) when (failure is XmlException or BadInputException)
        {
            return new("Project");
        }
    }
}
