using System.CommandLine;
using RaftStore;

if (args is [NodeSettings.Command, string settings])
    return await NodeHost.RunAsync(NodeHost.CreateBuilder(NodeSettings.Parse(settings)).Build());

Option<int> seconds = Number("--seconds", "How long the load runs.", initial: 20, lowest: 1, highest: 86_400);
Option<int> limit = Number(
    "--limit-kib",
    "Each node's memory limit, in KiB.",
    MemoryBudget.DefaultBytes / 1024,
    MemoryBudget.MinBytes / 1024,
    highest: 1 << 24
);
var stay = new Option<bool>("--stay") { Description = "Keep the nodes running after the load, until Ctrl+C." };
var compare = new Command("compare", "Measure throughput and memory with and without MemTrace.");
var root = new RootCommand("Runs a replicated key-value store of three processes under load.")
{
    seconds,
    limit,
    stay,
    compare,
};
root.SetAction((parsed, token) => Demo.RunAsync(Duration(parsed), LimitBytes(parsed), parsed.GetValue(stay), token));
compare.SetAction((parsed, token) => Comparison.RunAsync(Duration(parsed), LimitBytes(parsed), token));

try
{
    return await root.Parse(args)
        .InvokeAsync(new() { ProcessTerminationTimeout = Wait.Deadline, EnableDefaultExceptionHandler = false });
}
catch (OperationCanceledException)
{
    // The usual exit code after Ctrl+C.
    return 130;
}
catch (Exception exception) when (exception is TimeoutException or IOException or HttpRequestException)
{
    Console.Error.WriteLine(exception.Message);
    return 1;
}

TimeSpan Duration(ParseResult parsed) => TimeSpan.FromSeconds(parsed.GetValue(seconds));

long LimitBytes(ParseResult parsed) => parsed.GetValue(limit) * 1024L;

static Option<int> Number(string name, string description, int initial, int lowest, int highest) =>
    new(name)
    {
        Description = description,
        Recursive = true,
        DefaultValueFactory = _ => initial,
        CustomParser = result =>
        {
            string text = result.Tokens[0].Value;
            if (!int.TryParse(text, out int value) || value < lowest || value > highest)
                result.AddError($"{name} is '{text}', but must be a whole number from {lowest} to {highest}.");
            return value;
        },
    };
