namespace MemTrace.Tool;

/// <summary>The two output streams. Reports go to the first, and progress to the second.</summary>
internal sealed class Terminal(TextWriter output, TextWriter error)
{
    private const string EraseLine = "\r\e[K";
    private const int BarLength = 20;

    private bool _showsProgress;

    public TextWriter Output => output;

    public TextWriter Error => error;

    /// <summary>Whether <see cref="Output"/> may have colors.</summary>
    public bool HasColors { get; init; }

    /// <summary>The columns of the terminal that shows <see cref="Error"/>. Null if that is a file or a pipe.</summary>
    public int? Width { get; init; }

    /// <summary>For steps that repeat, such as those of each pass. A terminal shows them in passing, and a log would fill with them.</summary>
    public Terminal ForDetails => Width is null ? new(output, TextWriter.Null) : this;

    public static Terminal OfConsole()
    {
        // The old console of Windows prints escape sequences as text. Terminals that know them set one of these variables.
        var knowsEscapes = OperatingSystem.IsWindows()
            ? Variable("WT_SESSION") + Variable("TERM_PROGRAM") is not ""
            : Variable("TERM") is not "dumb";
        return new(Console.Out, Console.Error)
        {
            HasColors = knowsEscapes && !Console.IsOutputRedirected && Variable("NO_COLOR") is "",
            Width =
                knowsEscapes && !Console.IsErrorRedirected && Console.WindowWidth is > 0 and var width ? width : null,
        };

        static string Variable(string name) => Environment.GetEnvironmentVariable(name) ?? "";
    }

    /// <summary>On a terminal, the step replaces the last one. Elsewhere each step is a line.</summary>
    public void ShowProgress(string step)
    {
        if (Width is not { } width)
        {
            error.WriteLine(step);
            return;
        }

        // A line that wraps could not be erased.
        error.Write(EraseLine + step[..Math.Min(step.Length, width - 1)]);
        _showsProgress = true;
    }

    public void ShowProgress(string step, int done, int total)
    {
        var bar = new string('#', BarLength * done / total).PadRight(BarLength, '-');
        ShowProgress($"{(Width is null ? "" : $"[{bar}] ")}{step} ({done + 1} of {total})");
    }

    /// <summary>Runs a command, and leaves no progress on the line, also if it fails.</summary>
    public async Task<int> RunAsync(Func<Task<int>> command)
    {
        try
        {
            return await command();
        }
        finally
        {
            HideProgress();
        }
    }

    /// <summary>Must come before any other output.</summary>
    public void HideProgress()
    {
        if (_showsProgress)
            error.Write(EraseLine);
        _showsProgress = false;
    }
}
