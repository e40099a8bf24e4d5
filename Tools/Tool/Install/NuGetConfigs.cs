using System.Xml.Linq;
using MemTrace.Tool.Projects;
using NuGet.Configuration;

namespace MemTrace.Tool.Install;

/// <summary>Makes the <see cref="FeedFolder"/> a package source of each project.</summary>
/// <remarks>A configuration can clear all that those above it say, so the nearest one of each project is edited.</remarks>
internal sealed class NuGetConfigs(InstallLayout layout)
{
    private const string Sources = "packageSources";
    private const string Mapping = "packageSourceMapping";
    private const string EmptyConfig =
        "<?xml version=\"1.0\" encoding=\"utf-8\"?>\n<configuration>\n</configuration>\n";

    /// <summary>The spellings that NuGet looks for, in its order.</summary>
    private static readonly string[] s_names = ["nuget.config", "NuGet.config", "NuGet.Config"];

    /// <exception cref="BadInputException">A configuration cannot be read.</exception>
    public List<FileChange> Changes() =>
        [.. layout.Projects.Select(project => layout.NearestFile(project, s_names)).Distinct().Select(AddFeed)];

    private static ISettings SettingsAt(string config)
    {
        try
        {
            return Settings.LoadDefaultSettings(Path.GetDirectoryName(config), null, new XPlatMachineWideSetting());
        }
        catch (NuGetConfigurationException failure)
        {
            throw new BadInputException(failure.Message);
        }
    }

    private static List<T> ItemsOf<T>(ISettings settings, string section) =>
        [.. settings.GetSection(section)?.Items.OfType<T>() ?? []];

    private static XElement MappingOf(string source, IEnumerable<string> patterns) =>
        new(
            "packageSource",
            new XAttribute("key", source),
            patterns.Select(pattern => new XElement("package", new XAttribute("pattern", pattern)))
        );

    private FileChange AddFeed(string config)
    {
        var (file, settings) = (XmlFile.Open(config, EmptyConfig), SettingsAt(config));
        var known = ItemsOf<SourceItem>(settings, Sources).Find(source => IsCommitted(source) && IsFeed(source));
        var key = known?.Key ?? FeedFolder.Name;
        if (known is null)
        {
            if (file.Elements(Sources).Elements("add").Any(source => (string?)source.Attribute("key") == key))
                throw new BadInputException($"'{config}' has another source with the name '{key}'. Rename it.");
            var folder = layout.RelativeTo(config, FeedFolder.Name);
            file.Append(Sources, new("add", new XAttribute("key", key), new XAttribute("value", folder)));
        }

        MapPackages(file, key, ItemsOf<PackageSourceMappingSourceItem>(settings, Mapping));
        return file.Change;
    }

    /// <summary>With one mapping, NuGet refuses every package that has none. So a solution without mappings gets none.</summary>
    private void MapPackages(XmlFile file, string key, List<PackageSourceMappingSourceItem> mappings)
    {
        if (mappings.Count == 0 || mappings.Exists(mapping => mapping.Key == key))
            return;

        // A clone lacks the mappings of this machine. Ours would be its only one, so they are copied.
        foreach (var mapping in mappings.Exists(IsCommitted) ? [] : mappings)
            file.Append(Mapping, MappingOf(mapping.Key, mapping.Patterns.Select(item => item.Pattern)));
        file.Append(Mapping, MappingOf(key, [ToolPackages.Runtime, $"{ToolPackages.Runtime}.*"]));
    }

    private bool IsCommitted(SettingItem item) =>
        item.ConfigPath is { } config && Folders.Contains(layout.Repository, config);

    private bool IsFeed(SourceItem source) =>
        Path.GetRelativePath(Path.Combine(layout.Root, FeedFolder.Name), source.GetValueAsPath()) == ".";
}
