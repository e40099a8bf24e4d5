using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Common.Syntax;

/// <summary>Tells code that does not compile. A warning that the project treats as an error is none.</summary>
internal static class CompilerErrors
{
    public static bool AreIn(SyntaxNode code, SemanticModel model, CancellationToken cancellation) =>
        code.GetDiagnostics().Any(Is) || model.GetMethodBodyDiagnostics(code.Span, cancellation).Any(Is);

    public static bool Is(Diagnostic problem) => problem.DefaultSeverity == DiagnosticSeverity.Error;
}
