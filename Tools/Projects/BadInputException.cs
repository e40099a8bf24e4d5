namespace MemTrace.Projects;

/// <summary>The input of a tool cannot be used. The message gives the cause, and is shown without a stack trace.</summary>
public sealed class BadInputException(string message) : Exception(message);
