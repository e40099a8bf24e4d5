using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Findings.Driver;
using MemTrace.Analyzers.Paths.Lowering;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Support;

internal static class TestLowering
{
    public static LoweringContext For(Compilation compilation)
    {
        var token = TestContext.Current.CancellationToken;
        var contracts = MemoryContracts.TryCreate(compilation, [], token)!;
        return new ProjectAnalysis(compilation, contracts).Context(token);
    }

    /// <summary>Lowers a method of the class <c>Subject</c>.</summary>
    public static MemberLowering Lower(this LoweringContext context, string method)
    {
        var symbol = context.Compilation.GetTypeByMetadataName("Subject")!.GetMembers(method).Single();
        return context.Callees.Lower((IMethodSymbol)symbol)!;
    }
}
