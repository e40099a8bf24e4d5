using Microsoft.Build.Framework;

namespace MemTrace.Sanitizer.Tasks;

/// <summary>Shows a message from a target that runs without a logger.</summary>
public sealed class WriteToStandardError : ITask
{
    public IBuildEngine BuildEngine { get; set; } = null!;

    public ITaskHost? HostObject { get; set; }

    [Required]
    public string Text { get; set; } = "";

    public bool Execute()
    {
        Console.Error.WriteLine(Text);
        return true;
    }
}
