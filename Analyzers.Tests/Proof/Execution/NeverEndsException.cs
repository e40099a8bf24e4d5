namespace MemTrace.Analyzers.Tests.Proof.Execution;

/// <summary>A run waits for something that does not come: no more is known of the method.</summary>
public sealed class NeverEndsException : Exception;
