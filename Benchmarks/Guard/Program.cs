using MemTrace.Benchmarks;

switch (args)
{
    case []:
        bool hasSurvived = await FloodTable.PrintAsync([]);
        bool hasServed = await HealthyTable.PrintAsync([]);
        await CacheTable.PrintAsync();
        await MiddlewareTable.PrintAsync();
        return hasSurvived && hasServed ? 0 : 1;
    case ["floods", .. string[] stores]:
        return await FloodTable.PrintAsync(stores) ? 0 : 1;
    case ["healthy", .. string[] percents]:
        return await HealthyTable.PrintAsync(Array.ConvertAll(percents, int.Parse)) ? 0 : 1;
    case ["cache"]:
        await CacheTable.PrintAsync();
        return 0;
    case ["middleware"]:
        await MiddlewareTable.PrintAsync();
        return 0;
    case [Server.Command, string isGuarded]:
        await Server.RunAsync(bool.Parse(isGuarded));
        return 0;
    default:
        Console.Error.WriteLine(
            "Choose a table, or none for all: 'floods' with optional stores, 'healthy' with optional percentages, 'cache' or 'middleware'."
        );
        return 2;
}
