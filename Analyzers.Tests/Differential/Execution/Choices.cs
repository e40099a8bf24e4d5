using System.Runtime.CompilerServices;

namespace MemTrace.Analyzers.Tests.Differential.Execution;

/// <summary>Answers the questions of one run: its arguments, and the results of opaque calls.</summary>
public abstract class Choices
{
    /// <summary>The answer to the next question.</summary>
    /// <param name="answers">How many answers there are. The first is zero.</param>
    /// <param name="question">What is asked.</param>
    public abstract int Next(int answers, [CallerMemberName] string question = "");
}
