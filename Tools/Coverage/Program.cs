using MemTrace.Tool.Coverage;

return await CoverageCommand.RunAsync(args, Console.Out, Console.Error);
