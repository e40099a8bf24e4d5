namespace MemTrace.Analyzers.Contracts;

/// <summary>One line of an annotation file: an attribute that is applied from outside.</summary>
/// <param name="Mark">The attribute.</param>
/// <param name="Member">The member or delegate as it is written. In an <see cref="AnnotationTable"/> it is a documentation ID.</param>
/// <param name="Parameter">The parameter's index; -1 for the member itself or, with <paramref name="OnReturn"/>, its result.</param>
/// <param name="OnReturn">The line named <c>#return</c>.</param>
/// <param name="ParameterName">The parameter's name, if the line has it in place of the index.</param>
internal sealed record MemoryAnnotation(MemoryMark Mark, string Member, int Parameter = -1, bool OnReturn = false, string? ParameterName = null);
