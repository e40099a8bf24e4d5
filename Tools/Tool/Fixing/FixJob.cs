using MemTrace.CodeFixes;
using MemTrace.CodeFixes.Checking;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Fixing;

/// <summary>The warnings of one rule in one file, as one framework compiles it.</summary>
internal sealed record FixJob(MemTraceFix Fix, string Rule, DocumentId Document, string Path)
{
    public FixAllRun NewRun() => new(Fix, key: null, default);

    /// <summary>A fixer that edits only this file.</summary>
    public DocumentFixer NewFixer() => NewRun().NewFixer(mayEditOtherFiles: false);
}
