using MemTrace.Analyzers.Holders.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Reuse;

/// <summary>The <see cref="BodyEdits"/> that lead to one snapshot, by the files that they replace. Immutable.</summary>
internal sealed class FileEdits(IEnumerable<BodyEdits> edits)
{
    private readonly Dictionary<SyntaxTree, BodyEdits> _edits = edits
        .GroupBy(edit => edit.Before)
        .ToDictionary(same => same.Key, same => same.First());

    public static FileEdits None { get; } = new([]);

    public IEnumerable<BodyEdits> All => _edits.Values;

    /// <summary>Compares two versions of a list of files. Null if more than bodies and trivia has changed.</summary>
    public static FileEdits? Between(
        IEnumerable<SyntaxTree> before,
        IEnumerable<SyntaxTree> after,
        CancellationToken cancellation
    )
    {
        List<BodyEdits> edits = [];
        foreach (var (old, now) in before.Zip(after, ValueTuple.Create).Where(file => file.Item1 != file.Item2))
        {
            if (BodyEdits.Of(old, now, cancellation) is not { } edit)
                return null;
            edits.Add(edit);
        }

        return new(edits);
    }

    /// <summary>Those that change a body in some of the snapshot's projects.</summary>
    public IEnumerable<BodyEdits> In(LinkedProjects projects) =>
        All.Where(edit => edit.Bodies.Count > 0 && projects.OwnerOf(edit.After) is not null);

    public BodyEdits? Of(SyntaxTree? file) => file is not null && _edits.TryGetValue(file, out var edit) ? edit : null;

    /// <summary>The file after the edits.</summary>
    public SyntaxTree Latest(SyntaxTree file) => Of(file)?.After ?? file;

    /// <summary>The node after the edits. One that an edit has removed stays as it is.</summary>
    public SyntaxNode Latest(SyntaxNode code) => Of(code.SyntaxTree)?.Find(code)?.AsNode() ?? code;
}
