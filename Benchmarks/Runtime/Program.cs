using MemTrace.Benchmarks;

switch (args)
{
    case ["release", string release]:
        ReleaseTable.Print(release);
        return 0;
    case [ReleaseTable.GrowthCommand, string runtime]:
        ReleaseTable.PrintGrowthTimes(runtime);
        return 0;
}

const string OnRequest = "huge-walk";
Dictionary<string, Action> tables = new()
{
    ["apply"] = ApplyTable.Print,
    ["threads"] = ThreadTable.Print,
    ["pools"] = PoolTable.Print,
    ["watch"] = WatchTable.Print,
    ["walk"] = WalkTable.Print,
    ["recount"] = WalkTable.PrintRecounts,
    ["rows"] = WalkTable.PrintRowCosts,
    ["growth"] = GrowthTable.Print,
    [OnRequest] = WalkTable.PrintHuge,
};
if (args.FirstOrDefault(name => !tables.ContainsKey(name)) is { } unknown)
{
    Console.Error.WriteLine($"'{unknown}' is not a table. Choose from: {string.Join(", ", tables.Keys)}.");
    return 2;
}

Console.WriteLine($"Each figure is the median of {Rounds.Count} rounds. A ratio is followed by its range.");
foreach (string name in args is [] ? [.. tables.Keys.Except([OnRequest])] : args)
{
    Console.WriteLine();
    tables[name]();
}

return 0;
