using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace MemTrace.Sanitizer.Generator;

/// <summary>All that the generated code depends on, apart from the calls.</summary>
internal sealed record ProjectFacts
{
    private static readonly (string Type, string Template)[] s_testHooks =
    [
        ("Xunit.v3.IXunitTest", "Xunit3Hook"),
        ("Xunit.Sdk.BeforeAfterTestAttribute", "Xunit2Hook"),
        ("NUnit.Framework.Interfaces.ITest", "NUnitHook"),
        ("Microsoft.VisualStudio.TestTools.UnitTesting.GlobalTestInitializeAttribute", "MSTestHook"),
    ];

    public required string AssemblyName { get; init; }

    public required bool HasFileTypes { get; init; }

    public required bool HasModuleInitializers { get; init; }

    public required bool DeclaresInterceptsLocation { get; init; }

    public required bool IsExecutable { get; init; }

    /// <summary>It is an analyzer, a generator or an MSBuild task. Their hosts cannot load the checker.</summary>
    public required bool RunsInBuild { get; init; }

    /// <summary>The template for its test framework.</summary>
    public required string? TestHook { get; init; }

    /// <summary>Null unless it references Microsoft.Testing.Platform.</summary>
    public required TestingPlatformApi? TestingPlatform { get; init; }

    /// <summary>Every start of an app is a run. A test program is also started to list its tests.</summary>
    public bool IsApp => IsExecutable && TestHook is null && TestingPlatform is null;

    public static ProjectFacts Of(Compilation compilation)
    {
        LanguageVersion language = ((CSharpCompilation)compilation).LanguageVersion;
        IAssemblySymbol core = compilation.ObjectType.ContainingAssembly;
        bool referencesBuildHost = compilation.ReferencedAssemblyNames.Any(assembly =>
            assembly.Name is "Microsoft.CodeAnalysis" or "Microsoft.Build.Framework"
        );
        return new ProjectFacts
        {
            AssemblyName = compilation.Assembly.Name,
            HasFileTypes = language >= LanguageVersion.CSharp11,
            HasModuleInitializers = language >= LanguageVersion.CSharp9 && Declares(core, "ModuleInitializerAttribute"),
            DeclaresInterceptsLocation = Declares(compilation.Assembly, "InterceptsLocationAttribute"),
            IsExecutable =
                compilation.Options.OutputKind is OutputKind.ConsoleApplication or OutputKind.WindowsApplication,
            RunsInBuild = referencesBuildHost && core.Name == "netstandard",
            TestHook = s_testHooks
                .FirstOrDefault(hook => compilation.GetTypeByMetadataName(hook.Type) is not null)
                .Template,
            TestingPlatform = TestingPlatformApi.Of(compilation),
        };
    }

    private static bool Declares(IAssemblySymbol assembly, string attribute) =>
        assembly.GetTypeByMetadataName($"System.Runtime.CompilerServices.{attribute}") is not null;
}
