using MemTrace.Analyzers.Tests.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Tests.Support;

/// <summary>A program as a user writes it, without the tests' vocabulary.</summary>
internal static class UserProgram
{
    public const string ImplicitUsings = """
        global using System;
        global using System.Collections.Generic;
        global using System.IO;
        global using System.Linq;
        global using System.Threading;
        global using System.Threading.Tasks;
        global using MemTrace;
        """;

    /// <summary>Compiles C# as a project with implicit usings that references the runtime.</summary>
    public static CSharpCompilation Compile(string source)
    {
        CSharpCompilation compilation = ContractCompilation
            .CreateBare(ImplicitUsings, source)
            .AddReferences(ContractCompilation.Runtime);
        return compilation.SyntaxTrees[1].GetRoot().ChildNodes().OfType<GlobalStatementSyntax>().Any()
            ? compilation.WithOptions(compilation.Options.WithOutputKind(OutputKind.ConsoleApplication))
            : compilation;
    }
}
