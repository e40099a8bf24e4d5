namespace MemTrace.Tool.Projects;

/// <summary>The input of a tool cannot be used. The message gives the cause, and is shown without a stack trace.</summary>
internal sealed class BadInputException(string message) : Exception(message);
