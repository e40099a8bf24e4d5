using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Generator;
using MemTrace.Analyzers.Tests.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Emit;

namespace MemTrace.Analyzers.Tests.Generator;

public sealed class AttributeGeneratorTests
{
    private const string UsesAttributes = """
        public class Cache
        {
            [MemTrace.TracksMemory] public byte[] Take() => new byte[1];
            public bool TryAdd([MemTrace.OwnsMemory(MemTrace.MemoryPortion.Dangling, When = true)] byte[] copy) => true;
        }
        """;

    private const string HasFriend = """[assembly: System.Runtime.CompilerServices.InternalsVisibleTo("App")]""";
    private const string OwnAttribute = "namespace MemTrace { class TracksMemoryAttribute : System.Attribute { } }";
    private const string OwnPortion = "namespace MemTrace { enum MemoryPortion { Dangling = 1, All = 3 } }";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public void GeneratedTypes_AreInternalCopiesOfThoseInTheRuntime()
    {
        INamedTypeSymbol[] generated = TypesOf(Generate(Project("App")).Assembly);
        var runtime = (IAssemblySymbol)
            Project("App")
                .AddReferences(ContractCompilation.Runtime)
                .GetAssemblyOrModuleSymbol(ContractCompilation.Runtime)!;
        var expected = TypesOf(runtime)
            .Where(type => type.BaseType?.Name == "Attribute" || type.Name == "MemoryPortion");

        Assert.NotEmpty(generated);
        Assert.Equal(expected.SelectMany(Describe).Order(), generated.SelectMany(Describe).Order());
        Assert.All(generated, type => Assert.Equal(Accessibility.Internal, type.DeclaredAccessibility));
    }

    [Theory]
    [InlineData(LanguageVersion.CSharp7_3)]
    [InlineData(LanguageVersion.Preview)]
    public void Attributes_CompileWithoutWarnings(LanguageVersion version) =>
        AssertClean(Generate(Project("App", version, UsesAttributes)));

    [Theory]
    [InlineData(OwnAttribute)]
    [InlineData(OwnPortion)]
    [InlineData(OwnAttribute + OwnPortion)]
    [InlineData("namespace MemTrace { } namespace Store { class MemTrace { } }")]
    [InlineData("class Attribute { } namespace MemTrace.System { class Other { } }")]
    [InlineData("namespace MemTrace { class OwnsMemoryAttribute<T> { } file class TracksMemoryAttribute { } }")]
    [InlineData("namespace Microsoft.CodeAnalysis { sealed class EmbeddedAttribute : System.Attribute { } }")]
    public void HandWrittenTypes_AreCompletedWithoutAConflict(string source) =>
        AssertClean(Generate(Project("App", LanguageVersion.Latest, UsesAttributes, source)));

    [Fact]
    public void AllTypesInSource_NothingIsGenerated() => AssertNothingGenerated(Generate(Project("App")));

    [Fact]
    public void Runtime_NothingIsGenerated() =>
        AssertNothingGenerated(Project("App", UsesAttributes).AddReferences(ContractCompilation.Runtime));

    [Fact]
    public void RuntimeBehindAnAlias_IsNotInScope() =>
        AssertClean(
            Generate(Project("App", UsesAttributes).AddReferences(ContractCompilation.Runtime.WithAliases(["other"])))
        );

    [Theory]
    [InlineData(LanguageVersion.CSharp5, "class Old { }")]
    [InlineData(LanguageVersion.Latest, "class MemTrace { }")]
    [InlineData(
        LanguageVersion.Latest,
        "using Store; namespace Store { class MemTrace { } } class Uses : MemTrace { }"
    )]
    [InlineData(LanguageVersion.Latest, "namespace MemTrace { enum MemoryPortion { Whole = 3 } }")]
    [InlineData(LanguageVersion.Latest, "namespace MemTrace { class MemoryPortion { public const int All = 3; } }")]
    public void ProjectWouldNoLongerCompile_NothingIsGenerated(LanguageVersion version, string source) =>
        AssertNothingGenerated(Project("App", version, source));

    [Theory]
    [InlineData("")]
    [InlineData(HasFriend)]
    [InlineData(OwnAttribute + OwnPortion)]
    [InlineData(HasFriend + OwnAttribute + OwnPortion)]
    [InlineData(HasFriend + OwnPortion)]
    public void LibraryWithItsOwnTypes_DoesNotConflict(string source) =>
        Assert.All(ReferencesTo(Generate(Project("Library", source))), library =>
            AssertClean(Generate(Project("App", UsesAttributes).AddReferences(library)))
        );

    [Fact]
    public void FriendOfTwoLibraries_DoesNotConflict() =>
        Assert.All(
            ReferencesTo(Generate(Project("First", HasFriend)))
                .Zip(ReferencesTo(Generate(Project("Second", HasFriend)))),
            libraries =>
            {
                Compilation app = Project("App", UsesAttributes).AddReferences(libraries.First, libraries.Second);
                AssertClean(Generate(app));
                AssertClean(Generate(app.AddReferences(ContractCompilation.Runtime)));
                AssertClean(Generate(app.AddSyntaxTrees(Project("App", OwnAttribute + OwnPortion).SyntaxTrees)));
            }
        );

    [Fact]
    public void ContractsOfALibrary_AreSeenByItsConsumers() =>
        Assert.All(ReferencesTo(Generate(Project("Library", UsesAttributes))), library =>
        {
            Compilation app = Generate(Project("App").AddReferences(library));
            MemoryContracts contracts = app.Contracts();

            Assert.NotNull(contracts.For(app.Member("Cache", "Take")).Tracks);
            Assert.NotNull(contracts.For(app.Member("Cache", "TryAdd")).Parameter(0).Owns);
        });

    [Fact]
    public void NothingAnnotated_TheRulesHaveNothingToRegister() =>
        Assert.All(ReferencesTo(Generate(Project("Library", "public class Cache { }"))), library =>
            Assert.Null(Generate(Project("App", "class Uses : Cache { }").AddReferences(library)).TryContracts())
        );

    [Fact]
    public void UnrelatedEdit_ReusesTheGeneratedFiles()
    {
        Compilation before = Project("App", "class Before { }");
        GeneratorDriver driver = Driver(before)
            .RunGenerators(before, Cancellation)
            .RunGenerators(Project("App", "class After { }"), Cancellation);

        var steps = driver.GetRunResult().Results.Single().TrackedOutputSteps.SelectMany(output => output.Value);
        Assert.Equal(
            [IncrementalStepRunReason.Cached],
            steps.SelectMany(step => step.Outputs).Select(output => output.Reason).Distinct()
        );
    }

    private static Compilation Project(string name, string source = "") =>
        Project(name, LanguageVersion.CSharp7_3, source);

    private static Compilation Project(string name, LanguageVersion version, params string[] sources) =>
        CSharpCompilation.Create(
            name,
            sources.Select(
                (source, index) => CSharpSyntaxTree.ParseText(source, new CSharpParseOptions(version), $"/{index}.cs")
            ),
            ContractCompilation.CreateBare().References,
            new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary, warningLevel: 9999)
        );

    private static CSharpGeneratorDriver Driver(Compilation project) =>
        CSharpGeneratorDriver.Create(
            [new AttributeGenerator().AsSourceGenerator()],
            parseOptions: (CSharpParseOptions)project.SyntaxTrees.First().Options,
            driverOptions: new GeneratorDriverOptions(default, trackIncrementalGeneratorSteps: true)
        );

    private static Compilation Generate(Compilation project)
    {
        Driver(project)
            .RunGeneratorsAndUpdateCompilation(project, out Compilation result, out var diagnostics, Cancellation);
        Assert.Empty(diagnostics);
        return result;
    }

    /// <summary>The library as an editor sees it, as an assembly, and as a reference assembly.</summary>
    private static MetadataReference[] ReferencesTo(Compilation library) =>
        [
            library.ToMetadataReference(),
            Emit(library, new EmitOptions()),
            Emit(library, new EmitOptions(metadataOnly: true, includePrivateMembers: false)),
        ];

    private static PortableExecutableReference Emit(Compilation project, EmitOptions options)
    {
        using MemoryStream image = new();
        EmitResult result = project.Emit(image, options: options, cancellationToken: Cancellation);
        Assert.DoesNotContain(result.Diagnostics, diagnostic => diagnostic.Severity != DiagnosticSeverity.Hidden);
        return MetadataReference.CreateFromImage(image.ToArray());
    }

    private static void AssertClean(Compilation project) => Emit(project, new EmitOptions());

    private static void AssertNothingGenerated(Compilation project) =>
        Assert.Equal(project.SyntaxTrees, Generate(project).SyntaxTrees);

    private static INamedTypeSymbol[] TypesOf(IAssemblySymbol assembly) =>
        [.. assembly.GlobalNamespace.GetNamespaceMembers().Single(space => space.Name == "MemTrace").GetTypeMembers()];

    private static IEnumerable<string> Describe(INamedTypeSymbol type)
    {
        SymbolDisplayFormat format = SymbolDisplayFormat
            .CSharpErrorMessageFormat.AddParameterOptions(
                SymbolDisplayParameterOptions.IncludeName | SymbolDisplayParameterOptions.IncludeDefaultValue
            )
            .AddMemberOptions(SymbolDisplayMemberOptions.IncludeType | SymbolDisplayMemberOptions.IncludeConstantValue);
        return type.GetMembers()
            .Where(member => member.DeclaredAccessibility == Accessibility.Public && member.Name != "value__")
            .Select(member => member.ToDisplayString(format))
            .Concat(
                type.GetAttributes()
                    .Where(attribute => attribute.AttributeClass?.ContainingNamespace.Name == "System")
                    .Select(attribute => $"{type} {attribute}")
            );
    }
}
