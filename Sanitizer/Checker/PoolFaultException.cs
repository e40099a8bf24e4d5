namespace MemTrace.Sanitizer;

/// <summary>Fails a test that misused a pooled buffer.</summary>
internal sealed class PoolFaultException(string message) : Exception(message);
