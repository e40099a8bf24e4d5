using MemTrace.Analyzers.Collections;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Tests.Collections;

/// <summary>The models of the path engine and the holder analysis agree with each row of the table.</summary>
[LongTest]
public sealed class AnalyzedOperationTests
{
    public static TheoryData<string> Collections => [.. LongTests.Sample(TestedCollection.All.Select(one => one.Name))];

    [Theory]
    [MemberData(nameof(Collections))]
    public async Task CallWithoutAnUpdate_IsNoticed_ExactlyIfItsRowChangesTheCollection(string name)
    {
        var collection = TestedCollection.Named(name);

        // A write through a reference to an element is a stated limit.
        var calls = collection.Calls().FindAll(call => call.Method.Name != "get_ValueRef");

        var results = await FindingsAsync(collection, calls, OperationProgram.WithoutUpdate);

        Assert.Empty(
            from result in results
            let isWrong = result.Call.Operation.MayChange
                ? !result.Rules.Intersect(["MT2008", "MT5001"]).Any()
                : result.Rules.Contains("MT2008")
            where isWrong
            select result.Call.Name
        );
    }

    [Theory]
    [MemberData(nameof(Collections))]
    public async Task CallThatGetsCachedBytes_IsAStore_ExactlyIfItsRowInsertsThem(string name)
    {
        var collection = TestedCollection.Named(name);
        var calls = collection
            .Calls()
            .FindAll(call => call.Operation.Effect != CollectionEffect.Reference && !call.Method.ReturnsByRef);

        var results = await FindingsAsync(collection, calls, OperationProgram.Storing);

        Assert.Empty(
            from result in results
            let inserts = result.Call.Operation is { Inserts: true, Roles: var roles }
                && roles
                    .Intersect([ArgumentRole.Element, ArgumentRole.Elements, ArgumentRole.Factory, ArgumentRole.Node])
                    .Any()
            where inserts != result.Rules.Contains("MT1010")
            select $"{result.Call.Name}: {string.Join(' ', result.Rules)}"
        );
    }

    /// <summary>Each call gets a class of its own, because a counter has at most one doubt.</summary>
    private static async Task<List<(MemberCall Call, List<string> Rules)>> FindingsAsync(
        TestedCollection collection,
        List<MemberCall> calls,
        Func<TestedCollection, MemberCall, string, string> write
    )
    {
        Assert.NotEmpty(calls);
        string classes = string.Join('\n', calls.Select((call, index) => write(collection, call, $"C{index}")));
        var (compilation, _) = TestCompilation.Create(
            OperationProgram.Usings + OperationProgram.Buffers + classes + OperationProgram.Library
        );
        var rules = (await AllAnalyzers.RunAsync(compilation, new([]))).ToLookup(ClassOf, finding => finding.Id);
        return [.. calls.Select((call, index) => (call, rules[$"C{index}"].ToList()))];
    }

    private static string? ClassOf(Diagnostic finding) =>
        finding
            .Location.SourceTree!.GetRoot()
            .FindNode(finding.Location.SourceSpan)
            .FirstAncestorOrSelf<ClassDeclarationSyntax>()
            ?.Identifier.Text;
}
