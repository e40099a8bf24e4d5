using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Models;

namespace MemTrace.Analyzers.Tests.Paths.Models;

public class ModelTableTests
{
    [Fact]
    public void Every_row_compiles_and_calls_other_rows_with_all_their_arguments()
    {
        Assert.NotEmpty(ModelTable.Shipped.Models);
        Assert.All(ModelTable.Shipped.Models, model =>
        {
            foreach (var call in model.Callee.Body!.Code.Where(instruction => instruction.Op == OpCode.Call))
                Assert.Equal(call.Get<Callee>().Body!.ParameterCount, call.Args.Length);
        });
    }

    [Fact]
    public void A_row_is_found_by_type_member_and_parameters()
    {
        var table = new ModelTable("group Both List Queue\nmodel Both.Add|Put (list, item)");
        Assert.NotNull(table.Find("Queue.Put", ["this", "T"]));
        Assert.Null(table.Find("Stack.Put", ["this", "T"]));
        Assert.Null(table.Find("Queue.Put", ["this"]));
        Assert.Null(table.Find("Queue.Put", ["this", "Func"]));
    }

    [Fact]
    public void The_range_for_a_type_wins_over_the_range_for_all_types()
    {
        var table = new ModelTable("range -1 Infinity *.Read\nrange 0 9 Stream.Read");
        Assert.Equal(0, table.RangeOf("Stream", "Read").Min);
        Assert.Equal(-1, table.RangeOf("Console", "Read").Min);
        Assert.True(table.RangeOf("Stream", "Seek").HasNoBounds);
    }

    [Theory]
    [InlineData("modle A.B ()", "modle A.B")]
    [InlineData("model A.B", "model A.B")]
    [InlineData("model (a)", "model (a)")]
    [InlineData("model A.B \\", "model A.B")]
    [InlineData("group Both A\ngroup Both B", "group Both B")]
    [InlineData("range low 1 A.B", "low")]
    [InlineData("range 0 A.B", "range 0 A.B")]
    [InlineData("model A.B (a)\n    return b", "return b")]
    [InlineData("model A.B (a)\n    return a a", "return a a")]
    [InlineData("model A.B (a)\n    Size(a", "Size(a")]
    [InlineData("model A.B (a)\n    missing(a)", "missing")]
    [InlineData("model A.B (a)\n    if a > 1\n        return a", "if a > 1")]
    public void The_error_for_a_bad_row_quotes_it(string text, string quote)
    {
        var error = Assert.Throws<FormatException>(() =>
            new ModelTable(text).Models.Select(model => model.Callee.Body).ToList()
        );
        Assert.Contains(quote, error.Message);
    }
}
