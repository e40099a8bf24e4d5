namespace MemTrace.Analyzers.Contracts;

/// <summary>Why an annotation line does not do what it says.</summary>
/// <param name="Kind">Decides, with the origin of the file, whether the line is a mistake.</param>
/// <param name="Message">The cause, and what to do.</param>
internal sealed record AnnotationProblem(AnnotationProblemKind Kind, string Message)
{
    /// <summary>The message with its final punctuation.</summary>
    public override string ToString() => Message is [.., '?'] ? Message : Message + ".";
}

internal enum AnnotationProblemKind
{
    /// <summary>The line is wrong in every project.</summary>
    Invalid,

    /// <summary>The line does not fit the library that this project has. It may fit another version.</summary>
    Mismatch,

    /// <summary>There is no such member here. Another project or target framework may see one.</summary>
    MayExistElsewhere,

    /// <summary>This project has the member in another namespace, or the namespace without the type. Another project may have both.</summary>
    MovedOrRenamed,

    /// <summary>The line may be right, but this project has no use for it.</summary>
    Unused,
}
