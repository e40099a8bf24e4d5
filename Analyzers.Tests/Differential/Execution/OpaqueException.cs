namespace MemTrace.Analyzers.Tests.Differential.Execution;

/// <summary>What an opaque call throws where only a finally block looks.</summary>
public sealed class OpaqueException : Exception;
