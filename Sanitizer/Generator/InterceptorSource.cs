using System.Collections.Immutable;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Sanitizer.Generator;

/// <summary>Writes the table of sites, and one interceptor for each.</summary>
internal static class InterceptorSource
{
    // The build recognizes an instrumented assembly by this namespace, so the class is written even without calls.
    public static string Write(ImmutableArray<PoolCall> calls, ProjectFacts project)
    {
        (string atModuleStart, string initializer) = project.HasModuleInitializers
            ? ("true", "[global::System.Runtime.CompilerServices.ModuleInitializer]")
            : ("false", "");
        return $$"""
            namespace MemTrace.Sanitizer.Generated
            {
                [global::System.Diagnostics.CodeAnalysis.ExcludeFromCodeCoverage]
                internal static class Interceptors
                {
                    private static readonly Site[] Sites =
                    {
            {{string.Join("\n", calls.Select(call => Site(call, project)))}}
                    };

                    static Interceptors() => Checker.Register(Sites, atModuleStart: {{atModuleStart}});

                    // Calling this runs the static constructor.
                    {{initializer}}
                    internal static void Initialize() { {{(project.IsApp ? "Checker.Start();" : "")}} }

            {{string.Join("\n", calls.Select(Interceptor))}}
                }
            }

            {{(calls.IsEmpty || project.DeclaresInterceptsLocation ? "" : AttributeClass(project))}}
            """;
    }

    private static string Site(PoolCall call, ProjectFacts project)
    {
        LinePosition start = call.Place.StartLinePosition;
        string[] texts = [project.AssemblyName, $"{call.Method.Pool}.{call.Method.Name}", call.Place.Path];
        string literals = string.Join(", ", texts.Select(text => SymbolDisplay.FormatLiteral(text, quote: true)));
        return $"            new Site({literals}, {start.Line + 1}, {start.Character + 1}),";
    }

    private static string Interceptor(PoolCall call, int index)
    {
        PoolMethod method = call.Method;
        return $"""
                    {call.Attribute}
                    public static {method.Result} {method.Name}{index}<T>(this global::System.Buffers.{method.Pool}<T> pool, {method.Parameters}) =>
                        {method.Template}.{method.Name}(pool, {method.Arguments}, Sites[{index}]);
            """;
    }

    // A file-local class cannot clash with the one of another generator.
    private static string AttributeClass(ProjectFacts project) =>
        $$"""
            namespace System.Runtime.CompilerServices
            {
                [AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
                {{(project.HasFileTypes ? "file" : "internal")}} sealed class InterceptsLocationAttribute : Attribute
                {
                    public InterceptsLocationAttribute(int version, string data) { }
                }
            }
            """;
}
