namespace MemTrace.Analyzers.Tests.Differential.Execution;

/// <summary>
/// Answers that depend only on the seed, the question, and how often that question was asked. Two versions of a program
/// therefore get the same inputs, even if one of them asks other questions in between.
/// </summary>
internal sealed class SeededChoices(int seed) : Choices
{
    private readonly Dictionary<string, Random> _byQuestion = [];

    public override int Next(int answers, string question = "")
    {
        if (!_byQuestion.TryGetValue(question, out Random? random))
            _byQuestion[question] = random = new Random(question.Aggregate(seed * 7919, Mix));
        return random.Next(answers);
    }

    // string.GetHashCode differs between processes.
    private static int Mix(int hash, char letter) => unchecked((hash ^ letter) * 16777619);
}
