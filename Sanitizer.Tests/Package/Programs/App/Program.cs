Buffers.UseCorrectly();
if (args is ["twice"])
    Buffers.Return(Buffers.RentAndReturn());
System.Console.WriteLine($"Late read: {Buffers.RentAndReturn()[0]}");
return 0;
