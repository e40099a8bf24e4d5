using MemTrace.Sanitizer.Generator;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Sanitizer.Tests.Generating;

public sealed class GeneratorTests
{
    private const string Calls = """
        using System;
        using System.Buffers;
        using System.Linq.Expressions;

        abstract class Calls : ArrayPool<int>
        {
            struct Hidden { }

            void Run<T, TPool>(TPool pool, OwnPool own) where TPool : ArrayPool<T>
            {
                var array = pool.Rent(1); // intercepted
                pool?.Return(clearArray: true, array: array); // intercepted
                ArrayPool<Hidden?>.Shared.Rent(minimumLength: 1); // intercepted
                Return(new int[0]); // intercepted
                Func<IDisposable> rent = () => MemoryPool<T>.Shared.Rent(); // intercepted
                Expression<Func<T[]>> tree = () => pool.Rent(1);
                own.Rent(1);
            }
        }

        abstract class OwnPool : ArrayPool<int>
        {
            public override int[] Rent(int length) => Shared.Rent(length); // intercepted
        }

        """;

    private const string OwnAttribute = """
        namespace System.Runtime.CompilerServices
        {
            class InterceptsLocationAttribute : Attribute { public InterceptsLocationAttribute(int version, string data) { } }
        }
        """;

    private static readonly string[] s_assemblies = ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!).Split(
        Path.PathSeparator
    );

    [Theory]
    [InlineData(LanguageVersion.CSharp7_3, false)]
    [InlineData(LanguageVersion.CSharp9, true)]
    [InlineData(LanguageVersion.Latest, false)]
    public void PoolCalls_AreIntercepted_AndNoOthers(LanguageVersion language, bool declaresAttribute)
    {
        Compilation compilation = Generate(declaresAttribute ? Calls + OwnAttribute : Calls, language);

        SyntaxTree tree = compilation.SyntaxTrees.First();
        SemanticModel model = compilation.GetSemanticModel(tree);
        string[] lines = Calls.Split('\n');
        Assert.Equal(
            lines.Where(line => line.Contains("// intercepted")),
            tree.GetRoot(TestContext.Current.CancellationToken)
                .DescendantNodes()
                .OfType<InvocationExpressionSyntax>()
                .Where(call => model.GetInterceptorMethod(call) is not null)
                .Select(call => lines[call.GetLocation().GetLineSpan().StartLinePosition.Line])
        );
    }

    [Fact]
    public void TestProject_GetsTheHooksOfItsFrameworkAndRunner()
    {
        Compilation compilation = Generate(
            "",
            LanguageVersion.CSharp7_3,
            "xunit.v3.core",
            "xunit.v3.common",
            "Microsoft.Testing.Platform",
            "System.ComponentModel"
        );

        Assert.Equal("Xunit3HookAttribute", Assert.Single(compilation.Assembly.GetAttributes()).AttributeClass?.Name);
        Assert.NotNull(compilation.GetTypeByMetadataName("MemTrace.Sanitizer.Generated.TestingPlatformHook"));
    }

    [Fact]
    public void Checker_IsSigned_AndNeedsOnlyNetStandard()
    {
        Assert.NotEmpty(typeof(Checker).Assembly.GetName().GetPublicKeyToken()!);
        Assert.Equal("netstandard", Assert.Single(typeof(Checker).Assembly.GetReferencedAssemblies()).Name);
    }

    /// <summary>Runs the generator, and asserts that the result compiles without a warning.</summary>
    private static Compilation Generate(string source, LanguageVersion language, params string[] moreReferences)
    {
        string[] references =
        [
            "System.Private.CoreLib",
            "System.Runtime",
            "System.Memory",
            "System.Linq.Expressions",
            "netstandard",
            "MemTrace.Sanitizer",
            .. moreReferences,
        ];
        var options = new CSharpParseOptions(language).WithFeatures([
            new("InterceptorsNamespaces", "MemTrace.Sanitizer.Generated"),
        ]);
        var input = CSharpCompilation.Create(
            "1 odd-name",
            [CSharpSyntaxTree.ParseText(source, options, "C:\\a \"quoted\" folder\\Calls.cs")],
            s_assemblies
                .Where(path => references.Contains(Path.GetFileNameWithoutExtension(path)))
                .Select(path => MetadataReference.CreateFromFile(path)),
            new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary)
        );

        CSharpGeneratorDriver
            .Create([new SanitizerGenerator().AsSourceGenerator()], parseOptions: options)
            .RunGeneratorsAndUpdateCompilation(input, out Compilation output, out var diagnostics);

        Assert.Empty(diagnostics);
        // The SDK turns off CS1701 and CS1702, which are about references to older versions of .NET.
        Assert.All(
            output.Emit(Stream.Null).Diagnostics.Where(diagnostic => diagnostic.Id is not ("CS1701" or "CS1702")),
            diagnostic => Assert.Equal(DiagnosticSeverity.Hidden, diagnostic.Severity)
        );
        return output;
    }
}
