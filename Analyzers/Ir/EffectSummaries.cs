namespace MemTrace.Analyzers.Ir;

/// <summary>What functions may do, computed without paths. Not thread-safe.</summary>
internal sealed class EffectSummaries
{
    private const int MaxDepth = 8;

    private readonly Dictionary<(Function, int), bool> _onlyUses = [];

    /// <summary>The instructions of a function, and of the private code that it calls.</summary>
    public static IEnumerable<Instruction> Reachable(Function function, Func<Callee, bool> enter)
    {
        var seen = new HashSet<Function> { function };
        var pending = new Queue<Function>(seen);
        while (pending.Count > 0)
        {
            foreach (var instruction in pending.Dequeue().Code)
            {
                yield return instruction;
                if (
                    instruction.Data is Callee callee
                    && (callee.Kind == CalleeKind.Inline || enter(callee))
                    && callee.Body is { } body
                    && seen.Add(body)
                )
                    pending.Enqueue(body);
            }
        }
    }

    /// <summary>Whether a function, or private code that it calls, has a matching instruction.</summary>
    public static bool Contains(Function function, Func<Instruction, bool> match, Func<Callee, bool> enter) =>
        Reachable(function, enter).Any(match);

    /// <summary>Whether the function writes variables or fields and calls nothing. Like an assignment, it does not throw.</summary>
    public static bool OnlyAssigns(Function function) =>
        function.Code.Any(instruction => instruction.Op == OpCode.Store)
        && !function.Code.Any(instruction =>
            instruction.Op is OpCode.Call or OpCode.Invoke or OpCode.Await or OpCode.Throw
        );

    /// <summary>Whether the function stores, releases or transfers a parameter, itself or through its callees.</summary>
    public static bool Takes(Function function, int parameter, int depth = 0)
    {
        var aliases = new HashSet<int> { parameter };
        foreach (var instruction in function.Code)
        {
            var argument = Array.FindLastIndex(instruction.Args, aliases.Contains);
            if (argument < 0)
                continue;
            if (instruction.Op is OpCode.Move or OpCode.Clone)
                aliases.Add(instruction.Result);
            else if (
                instruction switch
                {
                    { Op: OpCode.Release or OpCode.Dispose or OpCode.Transfer } => argument == 0,
                    { Op: OpCode.Append or OpCode.Insert or OpCode.SetItem } => argument > 0,
                    { Op: OpCode.Store, Data: Field field } => argument > 0
                        && (field.Member is not null || function.Kind == FunctionKind.Synthetic),
                    { Op: OpCode.Call, Data: Callee callee } => depth < MaxDepth / 2
                        && callee.Body is { } body
                        && Takes(body, argument, depth + 1),
                    _ => false,
                }
            )
                return true;
        }
        return false;
    }

    /// <summary>Whether the function only reads a parameter. It does not store, return, measure, report or release it.</summary>
    public bool OnlyUses(Function function, int parameter, int depth = 0)
    {
        if (_onlyUses.TryGetValue((function, parameter), out var known))
            return known;

        // A recursive call sees this cautious answer.
        _onlyUses[(function, parameter)] = false;
        var aliases = new HashSet<int> { parameter };
        for (var count = 0; count != aliases.Count; )
        {
            count = aliases.Count;
            foreach (var instruction in function.Code)
            {
                for (var i = 0; i < instruction.Args.Length; i++)
                {
                    if (!aliases.Contains(instruction.Args[i]))
                        continue;
                    if (!OnlyUses(instruction, i, depth))
                        return false;
                    if (PassesOn(instruction))
                        aliases.Add(instruction.Result);
                }
            }
        }

        return _onlyUses[(function, parameter)] = true;
    }

    private static bool PassesOn(Instruction instruction) =>
        instruction.Op
            is not (OpCode.Equal or OpCode.Less or OpCode.IsType or OpCode.Length or OpCode.Size or OpCode.Resume)
        && instruction.Type?.Has(TypeTraits.Scalar) != true;

    private bool OnlyUses(Instruction instruction, int argument, int depth) =>
        instruction.Op switch
        {
            OpCode.Call => instruction.Get<Callee>() is var callee
                && (
                    callee.Kind is CalleeKind.Public or CalleeKind.Library
                    || (
                        depth < MaxDepth
                        && !callee.Has(CalleeTraits.Virtual)
                        && callee.Body is { } body
                        && OnlyUses(body, argument, depth + 1)
                    )
                ),
            OpCode.Move
            or OpCode.Equal
            or OpCode.Less
            or OpCode.IsType
            or OpCode.Length
            or OpCode.Size
            or OpCode.Reorders
            or OpCode.Item
            or OpCode.Load
            or OpCode.Use
            or OpCode.Share
            or OpCode.Enumerate
            or OpCode.Resume
            or OpCode.Close
            or OpCode.Branch
            or OpCode.Clone
            or OpCode.Apply
            or OpCode.Add
            or OpCode.Subtract
            or OpCode.Await
            or OpCode.Unknown => true,
            OpCode.SetItem => argument == 0 && instruction.Data is IrType element && element.Has(TypeTraits.Scalar),
            _ => false,
        };
}
