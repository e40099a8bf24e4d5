Buffers.UseCorrectly();
if (args is ["twice"])
    Buffers.Return(Buffers.RentAndReturn());
if (args is ["terminate"])
{
    System.Diagnostics.Process.Start("sh", ["-c", $"kill -TERM {System.Environment.ProcessId}"]);
    System.Threading.Thread.Sleep(60_000);
}

System.Console.WriteLine($"Late read: {Buffers.RentAndReturn()[0]}");
return 0;
