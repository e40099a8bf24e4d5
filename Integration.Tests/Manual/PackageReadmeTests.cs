namespace MemTrace.Manual.Tests;

public sealed class PackageReadmeTests
{
    [Theory]
    [InlineData("Runtime", "MemTrace", "reference/runtime/entry-cache.md")]
    [InlineData("CodeFixes", "MemTrace.Analyzers", "guide.md")]
    [InlineData("Hosting", "MemTrace.Hosting", "reference/runtime/hosting.md")]
    [InlineData("Tools/Tool", "MemTrace.Tool", "reference/tool.md")]
    public void A_readme_names_a_page_that_exists_and_has_no_relative_link(string project, string package, string page)
    {
        var text = File.ReadAllText(Path.Combine(Repository.Folder, project, "PACKAGE.md"));

        Assert.StartsWith($"# {package}\n", text);
        Assert.Contains($"`{page}`", text);
        Assert.Contains($"docs/{page}", CodeBlock.Pages);
        Assert.DoesNotMatch(@"\]\((?!https://)", text);
    }
}
