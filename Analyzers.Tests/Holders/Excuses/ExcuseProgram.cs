using System.Text.RegularExpressions;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Holders.Excuses;

/// <summary>One program from the text files in this folder.</summary>
/// <remarks>
/// A section starts with <c>== Excuse</c> or <c>== Excuse: topic</c>, and has the members of a class. Each line with a sign gives one
/// program, together with the lines that have none. <c>LENDS</c> and <c>ACCEPTED</c> stand for attributes, and <c>Copy()</c> for a new copy of a cached page.
/// <c>FORTY«code»</c> repeats some code.
/// </remarks>
/// <param name="Excuse">The name of the excuse.</param>
/// <param name="Sign"><c>+</c> is correct, <c>-</c> gets a warning, and <c>?</c> is faulty and gets at least MT5001.</param>
/// <param name="Members">The code.</param>
internal sealed partial record ExcuseProgram(string Excuse, char Sign, string Members)
{
    private static readonly MetadataReference Library = Emit(
        """
        public interface IResult;
        public static class Results { public static IResult Bytes(byte[] body) => null!; }
        public class FrameEncoder { public void Write(byte[] data) { } public byte[] Encode(int version) => []; }
        public static class Hashes { public static byte[] Digest(byte[] data) => []; }
        """
    );

    public static Dictionary<string, ExcuseProgram> All { get; } =
        (
            from file in Directory.GetFiles(
                Path.Combine(Repository.Folder, "Analyzers.Tests", "Holders", "Excuses"),
                "*.txt"
            )
            from section in ("\n" + File.ReadAllText(file)).ReplaceLineEndings("\n").Split("\n== ").Skip(1)
            let lines = section.Split('\n')
            from variant in lines.Where(HasSign).Index()
            let members = lines
                .Skip(1)
                .Select(line =>
                    line == variant.Item ? line[1..]
                    : HasSign(line) ? ""
                    : line
                )
            select (
                $"{lines[0]} {variant.Index + 1}",
                new ExcuseProgram(lines[0].Split(':')[0], variant.Item[0], string.Join('\n', members))
            )
        ).ToDictionary();

    public bool IsCorrect => Sign == '+';

    public Compilation Compile(bool isGrowingOnly)
    {
        var members = Repetition()
            .Replace(Members, found => string.Concat(Enumerable.Repeat(found.Groups[1].Value, 40)));
        var source = $$"""
            public sealed record Page(string Key, byte[] Data);
            public interface ICache { LENDS Page Get(int id); }
            public interface IExactCache { [LendsMemory] Page Get(int id); [LendsMemory] byte[] Bytes(int id); }
            public class Service(ICache cache, IExactCache exact, MemoryTrace trace, Stream peer)
            {
            {{members.Replace("Copy()", "cache.Get(1).Data.ToArray()")}}
            }
            """.Replace("LENDS", isGrowingOnly ? "[LendsMemory(GrowingOnly = true)]" : "[LendsMemory]").Replace(
            "ACCEPTED",
            """[SuppressMessage("MemTrace.Reporting", "MT1010")]"""
        );
        return HolderRun.Project("App", source).AddReferences(Library);
    }

    [GeneratedRegex("FORTY«(.*?)»")]
    private static partial Regex Repetition();

    private static bool HasSign(string line) => line is ['+' or '-' or '?', ..];

    private static PortableExecutableReference Emit(string source)
    {
        using var image = new MemoryStream();
        Assert.True(HolderRun.Project("Library", source).Emit(image).Success);
        return MetadataReference.CreateFromImage(image.ToArray());
    }
}
