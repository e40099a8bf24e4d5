namespace MemTrace.Analyzers.Tests.Differential.Programs;

/// <summary>A program to be judged: a class <c>C</c> whose method <c>M</c> is run, or an owner (<see cref="Judging.Life"/>).</summary>
/// <param name="Name">How listings call it.</param>
/// <param name="Source">Its text, without usings: they are the vocabulary's.</param>
/// <param name="IsJudgedAsOne">Its copies pass through so many members that a finding may stand at any of them: it is only asked whether there is one.</param>
/// <param name="IsSpoilt">It was changed after it was made, and may have faults that no run comes to.</param>
internal sealed record ProofProgram(string Name, string Source, bool IsJudgedAsOne = false, bool IsSpoilt = false);
