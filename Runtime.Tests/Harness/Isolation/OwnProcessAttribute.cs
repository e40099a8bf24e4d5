namespace MemTrace.Testing;

/// <summary>The test, or each test of the class, runs in a new process. Each row of a theory gets its own.</summary>
/// <remarks>
/// That process has no runner and no other test, so its heap and its collections are the test's alone. The class must have a
/// constructor without parameters. What the test writes to the console becomes its output.
/// </remarks>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
public sealed class OwnProcessAttribute : Attribute;
