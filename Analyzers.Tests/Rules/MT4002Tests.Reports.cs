using MemTrace.Analyzers.Rules.Configuration;
using Xunit;

namespace MemTrace.Analyzers.Tests.Rules;

public sealed partial class MT4002Tests
{
    [Fact]
    public Task Line_NamingNothing_ReportsAtTheLine() => RuleTest<MT4002UnknownAnnotation>.VerifyAsync(
        "class C { public object M(object o) => o; }",
        ("MemTrace.Annotations.txt",
        """
        TracksMemory ; M:C.M(System.Object)
        TracksMemory ; M:C.N(System.Object)
        {|MT4002:TracksMemory ; M:Vendor.Log.Read(System.Int64)|}
        {|MT4002:OwnsMemory ; Vendor.Queue.Add(byte[]) ; #item|}
        """));
}
