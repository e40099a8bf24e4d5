namespace MemTrace.Analyzers.Tests.Support;

/// <summary>The rules about attributes, annotation files and options. They follow no copy.</summary>
internal static class SetupRules
{
    public static string[] Ids { get; } = ["MT3002", "MT3003", "MT3006", "MT4001", "MT4002", "MT4003", "MT4004"];
}
