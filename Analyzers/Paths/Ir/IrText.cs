using System.Globalization;

namespace MemTrace.Analyzers.Paths.Ir;

/// <summary>Prints the IR for developers and snapshot tests.</summary>
internal static class IrText
{
    public static string Of(Function function) =>
        $"{function.Name}({Registers(Enumerable.Range(0, function.ParameterCount))})\n"
        + string.Concat(function.Code.Select((instruction, position) => $"{position, 3}  {Of(instruction)}\n"));

    public static string Of(Instruction instruction)
    {
        string?[] words =
        [
            instruction.Result < 0 ? null : $"r{instruction.Result} =",
            instruction.Op.ToString(),
            Registers(instruction.Args),
            instruction.Data.Value switch
            {
                null => null,
                Constants.Null => "[null]",
                var data => $"[{Convert.ToString(data, CultureInfo.InvariantCulture)}]",
            },
            instruction.Target is { } target ? $"{(instruction.FallsThrough ? "else" : "to")} {target.Position}" : null,
            instruction is { CanThrow: true, Region.Handler: { } handler } ? $"catch {handler.Position}" : null,
        ];
        return string.Join(" ", words.Where(word => !string.IsNullOrEmpty(word)));
    }

    private static string Registers(IEnumerable<int> registers) =>
        string.Join(", ", registers.Select(register => $"r{register}"));
}
