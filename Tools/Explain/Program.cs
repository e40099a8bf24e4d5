using MemTrace.Tool.Explain;

return await ExplainCommand.RunAsync(args, Console.Out, Console.Error);
