namespace MemTrace.Analyzers.Tests.Differential.Execution;

/// <summary>A run waits for something that does not come: no more is known of the method.</summary>
public sealed class NeverEndsException : Exception;
