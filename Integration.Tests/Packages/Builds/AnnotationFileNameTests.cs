namespace MemTrace.Packages.Tests.Builds;

[LongTest]
public sealed class AnnotationFileNameTests
{
    private const string Annotation = "// The vendor's log.\n\nTracksMemory(All) ; Vendor.Log.Read(long, long)\n";

    [Fact]
    public async Task NearlyMatchingName_GetsOneWarningThatSaysWhatToDo()
    {
        string[] names =
        [
            "MemTrace.Annotation.txt",
            "memtrace_annotations.TXT",
            "MemTrace.Annotation.txt.txt",
            "MemTrace.Anotations.txt",
            "MemTrace-Annotations.txt",
            "MemTraceAnnotations.txt",
            "MemoryTrace.Annotations.txt",
            "Vendor.MemTrace.Annotations.txt",
            ".memtrace.annotations",
            "MemTrace.Annotations",
            "MemTrace.Annotations.Vendor",
            "MemTrace.Annotations.text",
            "MemTrace.Annotations.md",
            "Deep/Bob's memtrace annotations (50%41; old).cfg",
            "../MemTrace.Annotation.Shared.txt",
        ];

        BuildMessage[] messages = await BareProject.BuildAsync(
            "",
            """<AdditionalFiles Include="./MemTrace.Annotation.txt;../MemTrace.Annotation.Shared.txt" />""",
            names.Select(name => (name, Annotation))
        );

        Assert.All(messages, message => Assert.Equal("warning MEMTRACE03", message.Code));
        Assert.Equal(
            names
                .Select(name =>
                    $"MemTrace does not read '{Path.GetFileName(name)}'. "
                    + "Rename it to 'MemTrace.Annotations.txt' or 'MemTrace.Annotations.<name>.txt'."
                )
                .Order(StringComparer.Ordinal),
            messages.Select(message => message.Text).Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public async Task FilesThatAreReadOrUnrelated_GetNoWarning() =>
        Assert.Empty(
            await BareProject.BuildAsync(
                "",
                """<AdditionalFiles Include="MemTrace.Annotations.Missing.json" />""",
                ("MemTrace.Annotations.txt", Annotation),
                ("MemTrace.Annotations.txt.txt", Annotation),
                ("Deep/memtrace.annotations.vendor.TXT", Annotation),
                ("MemTrace.Annotations.txt.bak", Annotation),
                ("MemTrace.Annotations.txt~", Annotation),
                ("._MemTrace.Annotations.txt", Annotation),
                (".#MemTrace.Annotations.txt", Annotation),
                ("obj/MemTrace.Annotation.txt", Annotation),
                ("MemTrace.Annotations.cs", "// The attributes.\nnamespace MemTrace;\n"),
                ("memtrace-annotations.md", new string('#', 80) + "\nMemory is annotated like this:\n" + Annotation),
                ("Annotations.txt", "Notes"),
                ("MemTrace.Analyzers.txt", "Notes"),
                ("memtrace-another-run.txt", "Notes")
            )
        );

    [Theory]
    [InlineData("<MemTraceAnalysisMode>None</MemTraceAnalysisMode>")]
    [InlineData("<EnableDefaultMemTraceAnnotationFiles>false</EnableDefaultMemTraceAnnotationFiles>")]
    public async Task FolderIsNotSearched_NoWarning(string properties) =>
        Assert.Empty(await BareProject.BuildAsync(properties, "", ("MemTrace.Annotation.txt", Annotation)));
}
