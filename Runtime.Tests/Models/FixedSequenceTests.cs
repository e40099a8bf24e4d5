using CsCheck;

namespace MemTrace.Tests.Models;

/// <summary>The same sequences in each run, so that what one run notices every other notices too.</summary>
public sealed class FixedSequenceTests
{
    [Fact]
    public void FixedSequences_AgreeWithTheModelAfterEachStep()
    {
        for (uint number = 0; number < LongTests.Scale(500); number++)
        {
            var sequence = ModelSequence.Any.Generate(new PCG(number, 17), null, out _);
            try
            {
                sequence.Run(walksAlways: true);
            }
            catch (Exception error)
            {
                throw new InvalidOperationException($"Sequence {number}: {error.Message}\n{sequence}", error);
            }
        }
    }
}
