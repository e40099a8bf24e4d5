using MemTrace.Benchmarks;

switch (args)
{
    case ["speed"]:
        SpeedTable.Print();
        return 0;
    case ["heap", .. string[] kinds]:
        HeapTable.Print(kinds);
        return 0;
    default:
        Console.Error.WriteLine("Choose a table: 'speed', or 'heap' with optional parts of the names of its rows.");
        return 2;
}
