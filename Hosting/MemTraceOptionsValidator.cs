using Microsoft.Extensions.Options;

namespace MemTrace.Hosting;

internal sealed class MemTraceOptionsValidator : IValidateOptions<MemTraceOptions>
{
    // Below this, a number without a unit was meant as megabytes, and would refuse every request.
    private const int MinBytesWithoutUnit = 65_536;

    public ValidateOptionsResult Validate(string? name, MemTraceOptions options)
    {
        var result = new ValidateOptionsResultBuilder();
        Require(!string.IsNullOrEmpty(options.Name), nameof(options.Name), options.Name, "a name");
        Require(options.LimitBytes is null or > 0, nameof(options.LimitBytes), options.LimitBytes, "positive");
        Require(options.MetricsDepth >= 0, nameof(options.MetricsDepth), options.MetricsDepth, "zero or more");
        Require(
            options.MetricsMaxSeries >= 9,
            nameof(options.MetricsMaxSeries),
            options.MetricsMaxSeries,
            "at least the 9 of the root"
        );
        Require(
            Enum.IsDefined(options.Source),
            nameof(options.Source),
            options.Source,
            string.Join(" or ", Enum.GetNames<UsageSource>())
        );
        RequireMark(nameof(options.HighMark), options.HighMark, 1);
        RequireMark(nameof(options.NearHighMark), options.NearHighMark, options.HighMark);
        RequireMark(nameof(options.LowMark), options.LowMark, options.NearHighMark);
        RequireInterval(nameof(options.CheckInterval), options.CheckInterval);
        RequireInterval(nameof(options.SampleInterval), options.SampleInterval);
        RequireInterval(nameof(options.LeakAge), options.LeakAge);
        RequireInterval(nameof(options.StallAge), options.StallAge);
        RequireSize(nameof(options.TraceLimit), options.TraceLimit);
        RequireSize(nameof(options.ProcessLimit), options.ProcessLimit);
        if (options is { Source: UsageSource.Process, LimitBytes: null, ProcessLimit: null })
        {
            result.AddError(
                "MemTrace:ProcessLimit or MemTrace:LimitBytes must be set, because the source Process has no limit of its own."
            );
        }

        return result.Build();

        void RequireSize(string key, string? value)
        {
            if (value is null)
                return;

            try
            {
                long bytes = MemorySize.Parse(value);
                bool hasUnit = value.Any(static character => character == '%' || char.IsLetter(character));
                Require(bytes > 0, key, value, "positive");
                Require(hasUnit || bytes >= MinBytesWithoutUnit, key, value, "written with a unit, such as MiB or B");
            }
            catch (FormatException exception)
            {
                result.AddError($"MemTrace:{key}: {exception.Message}");
            }
        }

        void RequireMark(string key, double value, double highest) =>
            Require(
                value >= 0 && value <= highest,
                key,
                value,
                $"from 0 to {highest} (LowMark <= NearHighMark <= HighMark <= 1)"
            );

        // A bare number in the configuration means days, which nobody intends here.
        void RequireInterval(string key, TimeSpan value) =>
            Require(value is { TotalMilliseconds: >= 1, TotalDays: < 1 }, key, value, "from 00:00:00.001 to 23:59:59");

        void Require(bool isValid, string key, object? value, string expected)
        {
            if (!isValid)
                result.AddError($"MemTrace:{key} is '{value}', but must be {expected}.");
        }
    }
}
