using MemTrace.Analyzers.Contracts;
using Xunit;
using static MemTrace.Analyzers.Contracts.MemoryAttributeKind;

namespace MemTrace.Analyzers.Tests.Contracts;

/// <summary>Every form of an annotation line, right and wrong.</summary>
public sealed class AnnotationParserTests
{
    [Theory]
    [InlineData("")]
    [InlineData("   ")]
    [InlineData("// a comment")]
    [InlineData("  // TracksMemory ; M:C.M")]
    [InlineData("# a comment")]
    [InlineData("#")]
    [InlineData("#### Logs")]
    [InlineData("\t#TracksMemory ; M:C.M")]
    [InlineData("\uFEFF\u00A0")]
    public void Line_ThatSaysNothing_IsLeftOut(string line)
    {
        Assert.Null(AnnotationParser.Parse(line, out var error));
        Assert.Null(error);
    }

    [Theory]
    [InlineData("TracksMemory ; M:C.M", Tracks, "M:C.M")]
    [InlineData("TracksMemory;M:C.M", Tracks, "M:C.M")]
    [InlineData("  TracksMemory  ;  M:C.M(System.Int32,System.String@)  // why", Tracks, "M:C.M(System.Int32,System.String@)")]
    [InlineData("[ TracksMemory ] ; C.M;", Tracks, "C.M")]
    [InlineData("tracksmemory ; C.M # why; and how", Tracks, "C.M")]
    [InlineData("TracksMemory ; C.M(); # the log", Tracks, "C.M()")]
    [InlineData("[global::MemTrace.TracksMemoryAttribute()] ; C.#ctor #", Tracks, "C.#ctor")]
    [InlineData("\uFEFFTracksMemory\t;\u00A0C.M(int,\u00A0\tint)\u200B", Tracks, "C.M(int, int)")]
    [InlineData("TracksMemory ; P:C.P", Tracks, "P:C.P")]
    [InlineData("TracksMemory ; T:Taker", Tracks, "T:Taker")]
    [InlineData("ReportsMemory ; M:C.M", Reports, "M:C.M")]
    [InlineData("ReleasesMemory ; M:C.M", Releases, "M:C.M")]
    [InlineData("SharesMemory ; M:C.M``1(``0)", Shares, "M:C.M``1(``0)")]
    [InlineData("ChangesMemory ; M:C.M", Changes, "M:C.M")]
    [InlineData("OwnsMemory ; F:C.F", Owns, "F:C.F")]
    [InlineData("OwnsMemory ; P:C.P", Owns, "P:C.P")]
    [InlineData("MemoryBytes ; P:C.P", Bytes, "P:C.P")]
    [InlineData("MemoryBytes ; F:C.F", Bytes, "F:C.F")]
    [InlineData("MemoryBytes ; M:C.M", Bytes, "M:C.M")]
    internal void Line_OnAMember_IsRead(string line, MemoryAttributeKind kind, string id)
    {
        var annotation = AnnotationParser.Parse(line, out var error);
        Assert.Null(error);
        Assert.Equal(new MemoryAnnotation(new MemoryMark(kind), id), annotation);
    }

    [Theory]
    [InlineData("LendsMemory(GrowingOnly = true)", true)]
    [InlineData("[LendsMemory( growingOnly:True )]", true)]
    [InlineData("LendsMemory(GrowingOnly=false)", false)]
    public void GrowingOnly_IsRead(string attribute, bool expected) =>
        Assert.Equal(new MemoryMark(Lends, GrowingOnly: expected), AnnotationParser.Parse(attribute + " ; C.M", out _)?.Mark);

    [Theory]
    [InlineData("LendsMemory(GrowingOnly)", "Write 'GrowingOnly = true'")]
    [InlineData("LendsMemory(GrowingOnly = yes)", "Write 'GrowingOnly = true'")]
    [InlineData("LendsMemory(GrowingOnly = true, GrowingOnly = false)", "at most one argument")]
    [InlineData("TracksMemory(GrowingOnly = true)", "is not valid here")]
    public void GrowingOnly_InAWrongForm_IsRefused(string attribute, string advice)
    {
        Assert.Null(AnnotationParser.Parse(attribute + " ; C.M", out var error));
        Assert.Contains(advice, error);
    }

    [Theory]
    [InlineData("OwnsMemory(All)", MemoryPortion.All, null)]
    [InlineData("OwnsMemory()", MemoryPortion.All, null)]
    [InlineData("OwnsMemory( None )", MemoryPortion.None, null)]
    [InlineData("OwnsMemory(MemoryPortion.Dangling)", MemoryPortion.Dangling, null)]
    [InlineData("OwnsMemory(Dangling | NonDangling)", MemoryPortion.All, null)]
    [InlineData("OwnsMemory(All, When = true)", MemoryPortion.All, true)]
    [InlineData("OwnsMemory(NonDangling, When=false)", MemoryPortion.NonDangling, false)]
    [InlineData("OwnsMemory(When = true)", MemoryPortion.All, true)]
    [InlineData("OwnsMemory(when: True, dangling)", MemoryPortion.Dangling, true)]
    [InlineData("[OwnsMemory(portion: global::MemTrace.MemoryPortion.None)]", MemoryPortion.None, null)]
    [InlineData("OwnsMemory(Portion = None)", MemoryPortion.None, null)]
    public void Arguments_EveryForm_IsRead(string attribute, MemoryPortion portion, bool? when)
    {
        var annotation = AnnotationParser.Parse(attribute + " ; M:C.M(System.Object) ; #0", out var error);
        Assert.Null(error);
        Assert.Equal(
            new MemoryAnnotation(new MemoryMark(Owns, (Analyzers.Contracts.MemoryPortion)(int)portion, when), "M:C.M(System.Object)", 0), annotation);
    }

    [Theory]
    [InlineData("TracksMemory ; M:C.M ; #return", -1, true)]
    [InlineData("TracksMemory ; M:C.M(C@) ; #0", 0, false)]
    [InlineData("ReportsMemory ; T:Taker ; #12", 12, false)]
    [InlineData("SharesMemory ; P:C.Item(C);#1", 1, false)]
    [InlineData("[return: TracksMemory] ; C.M", -1, true)]
    [InlineData("ReportsMemory ; C.M ; # 1", 1, false)]
    [InlineData("ReportsMemory ; C.M ; 1 # the copy", 1, false)]
    public void Target_EveryForm_IsRead(string line, int parameter, bool onReturn)
    {
        var annotation = AnnotationParser.Parse(line, out var error);
        Assert.Null(error);
        Assert.Equal((parameter, onReturn), (annotation!.Parameter, annotation.OnReturn));
    }

    [Theory]
    [InlineData("TracksMemory", "needs an attribute, a ';' and a member")]
    [InlineData("TracksMemory M:C.M", "needs an attribute, a ';' and a member")]
    [InlineData("TracksMemory ; ", "needs an attribute, a ';' and a member")]
    [InlineData("#0", "needs an attribute, a ';' and a member")]
    [InlineData(";", "needs an attribute, a ';' and a member")]
    [InlineData("TracksMemory ; M:C.M ; #0 ; #1", "more than three parts")]
    [InlineData("; M:C.M", "Write 'TracksMemory', 'ReportsMemory'")]
    [InlineData("Tracks ; M:C.M", "'Tracks' is not a MemTrace attribute")]
    [InlineData("TrackMemory ; M:C.M", "'TrackMemory' is not a MemTrace attribute. Write 'TracksMemory'")]
    [InlineData("TracksMemory( ; M:C.M", "must end with ')'")]
    [InlineData("TracksMemory(Some) ; M:C.M", "'Some' is not a portion")]
    [InlineData("TracksMemory(7) ; M:C.M", "'7' is not a portion")]
    [InlineData("TracksMemory(All, All) ; M:C.M", "'All' is not valid here")]
    [InlineData("OwnsMemory(When = maybe) ; M:C.M ; #0", "'When = maybe' is not valid here")]
    [InlineData("OwnsMemory(If = true) ; M:C.M ; #0", "'If = true' is not valid here")]
    [InlineData("OwnsMemory(When = true, When = true) ; M:C.M ; #0", "at most one")]
    [InlineData("ReleasesMemory(All) ; M:C.M", "'ReleasesMemory' has no portion")]
    [InlineData("SharesMemory(When = true) ; M:C.M", "'SharesMemory' has no 'When'")]
    [InlineData("MemoryBytes(When = true) ; M:C.M", "'MemoryBytes' has no 'When'")]
    [InlineData("TracksMemory(When = true) ; M:C.M", "'When' only on a parameter")]
    [InlineData("TracksMemory(When = true) ; M:C.M ; #return", "'When' only on a parameter")]
    [InlineData("OwnsMemory ; M:C.M(System.Object) ; #", "'#' is not a parameter")]
    [InlineData("OwnsMemory ; M:C.M(System.Object) ; #-1", "'#-1' is not a parameter")]
    [InlineData("OwnsMemory ; M:C.M(System.Object) ; #99999999999", "is not a parameter")]
    [InlineData("[return: TracksMemory] ; C.M ; #0", "both 'return:' and '#0'")]
    [InlineData("OwnsMemory ; M:C.M ; #return", "'OwnsMemory' does not apply to a return value")]
    [InlineData("MemoryBytes ; M:C.M(C) ; #0", "'MemoryBytes' does not apply to a parameter")]
    [InlineData("ChangesMemory ; M:C.M(C) ; #copy", "'ChangesMemory' does not apply to a parameter")]
    public void Line_ThatIsWrong_SaysWhatWasExpected(string line, string expected)
    {
        Assert.Null(AnnotationParser.Parse(line, out var error));
        Assert.Contains(expected, error, StringComparison.Ordinal);
    }
}
