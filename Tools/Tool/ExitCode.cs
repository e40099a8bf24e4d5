namespace MemTrace.Tool;

internal static class ExitCode
{
    public const int Success = 0;
    public const int Findings = 1;

    /// <summary>An argument is wrong, or a project could not be checked. It wins over <see cref="Findings"/>.</summary>
    public const int NotChecked = 2;
}
