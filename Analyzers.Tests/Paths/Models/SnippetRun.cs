using System.Reflection;
using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Paths.Models;

/// <summary>One snippet for one length of its list, run by .NET and by the engine.</summary>
/// <param name="Length">The number of elements.</param>
/// <param name="Real">The result from .NET. Null if the snippet throws.</param>
/// <param name="Seen">What the engine saw.</param>
internal sealed record SnippetRun(int Length, int? Real, Exploration Seen)
{
    private static readonly TestSite Comparison = new(2);

    /// <summary>For each path on which the snippet returns, whether it returns the real result.</summary>
    public IEnumerable<bool> Matches =>
        Seen.Copies.Ends.Where(end => end.Trail?.Site == Comparison).Select(end => end.Trail!.Step == TrailStep.True);

    public static ILookup<string, SnippetRun> All(string[] snippets)
    {
        var token = TestContext.Current.CancellationToken;
        var (_, tree) = TestCompilation.Create(
            $$"""
            using System.Collections.Immutable;
            public static class Subject
            {
                {{string.Concat(snippets.Select(Method))}}

                private static int Digits(IEnumerable<int> items)
                {
                    var number = 1;
                    foreach (var item in items)
                        number = number * 10 + item;
                    return number;
                }

                private static int Bit(bool condition) => condition ? 1 : 0;
            }
            """
        );
        var compilation = TestCompilation.Library.AddSyntaxTrees(tree);
        using var image = new MemoryStream();
        var emitted = compilation.Emit(image, cancellationToken: token);
        Assert.True(emitted.Success, string.Join('\n', emitted.Diagnostics));
        var type = Assembly.Load(image.ToArray()).GetType("Subject")!;
        var context = TestLowering.For(compilation);
        return (
            from snippet in snippets.Index()
            let body = context.Lower($"M{snippet.Index}").Body
            from length in Enumerable.Range(0, 3)
            let real = Invoke(type.GetMethod(body.Name)!, length)
            select (snippet.Item, Run: new SnippetRun(length, real, Explore(body, length, real)))
        ).ToLookup(pair => pair.Item, pair => pair.Run);
    }

    public override string ToString() => $"n = {Length}: .NET {(Real is null ? "throws" : $"gives {Real}")}";

    private static string Method(string snippet, int index) =>
        $$"""
            public static int M{{index}}(int n)
            {
                List<int> list = n == 0 ? [] : n == 1 ? [1] : [1, 2];
                #line 1 "{{snippet.Replace('"', '\'')}}"
                {{(snippet.EndsWith(';') ? snippet : $"return {snippet};")}}
            }
            """;

    private static int? Invoke(MethodInfo method, int length)
    {
        try
        {
            return (int?)method.Invoke(null, [length]);
        }
        catch (TargetInvocationException)
        {
            return null;
        }
    }

    private static Exploration Explore(Function body, int length, int? real)
    {
        // The open copy keeps each path running, and its end records how the comparison went.
        var code = new TestFunction();
        code.Acquire();
        var result = code.Call(body, code.Const(length));
        code.If(
            code.Emit(OpCode.Equal, [result, code.Const(real ?? Constants.Null)]),
            () => code.Do(OpCode.Return, [result]),
            written: Comparison
        );
        return code.Explore(new() { StatesPerJoin = int.MaxValue });
    }
}
