using MemTrace.Analyzers.Tests.Differential.Programs;

namespace MemTrace.Analyzers.Tests.Differential;

public sealed class GrammarTests
{
    [Theory]
    [InlineData("program:|    @twice(f(a; b); { c; })|twice(x; y):|    $y $x $x", "{ c; } f(a; b) f(a; b)")]
    [InlineData("program:|    @named @named|named:|    $x=$x", "x0=x0 x1=x1")]
    [InlineData("program:|    @use(@kind)|kind:|    list|use(k):|    @$k_add(1)|list_add(x):|    Add($x)", "Add(1)")]
    [InlineData("program:|    @call [@members]|call:|    $F() ;; void $F()", "F0() [void F0()]")]
    public void Expand_Rules_AreFilledIn(string lines, string expected) =>
        Assert.Equal(expected, new Grammar("test", lines.Split('|')).Expand(new Random(1)));

    [Theory]
    [InlineData("    no rule", "expected 'name:'")]
    [InlineData("program:|    @missing", "expected a rule 'missing' with 0 parameters")]
    [InlineData("program:|    @one(a; b)|one(x):|    $x", "expected a rule 'one' with 2 parameters")]
    public void Expand_BadRules_SaysWhatWasExpected(string lines, string expected) =>
        Assert.Contains(expected, Assert.Throws<FormatException>(() => new Grammar("test", lines.Split('|')).Expand(new Random(1))).Message, StringComparison.Ordinal);
}
