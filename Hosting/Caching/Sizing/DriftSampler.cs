namespace MemTrace.Hosting;

/// <summary>Chooses the values of one type that are measured again, in case their size changes after they are set.</summary>
/// <remarks>
/// Most types never change, so only a sample pays for further walks. Once a value has changed, all are watched for a while.
/// Threads share the counters without a lock: a lost update only moves the sample.
/// </remarks>
internal sealed class DriftSampler
{
    private const int FirstValues = 16;
    private const int ValuesAfterDrift = 1024;

    // A prime, so that the sample does not fall in step with a pattern in the writes.
    private const int SampleInterval = 251;

    private int _valuesToWatch = FirstValues;
    private int _valuesToSkip;

    public bool ChooseNext()
    {
        if (_valuesToWatch > 0)
            _valuesToWatch--;
        else if (--_valuesToSkip <= 0)
            _valuesToSkip = SampleInterval;
        else
            return false;
        return true;
    }

    public void NoteDrift() => _valuesToWatch = ValuesAfterDrift;
}
