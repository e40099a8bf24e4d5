namespace MemTrace;

/// <summary>
/// The memory of a Linux control group, version 1 or 2, read as the .NET runtime reads it. Usage leaves out the inactive page cache, which
/// the kernel reclaims before it ends a process. The limit is the lowest of the group and the groups above it, each less what
/// other groups use of it. <c>memory.high</c> is a limit too, because the kernel throttles the group above it.
/// </summary>
public sealed class CgroupMemoryUsage : IMemoryUsageSource
{
    private const string OwnGroup = "/sys/fs/cgroup";

    private readonly string _directory;

    // Null unless the group is that of this process.
    private readonly string? _processDirectory;
    private volatile CgroupFiles? _files;

    /// <summary>Makes a source that reads the files whenever it is asked.</summary>
    /// <param name="directory">
    /// The directory of a group. The default stands for the group of this process, which is looked up in <c>/proc/self</c>.
    /// </param>
    /// <exception cref="ArgumentException"><paramref name="directory"/> is null or empty.</exception>
    public CgroupMemoryUsage(string directory = OwnGroup)
        : this(directory, directory is OwnGroup or OwnGroup + "/" ? "/proc/self" : null)
    {
    }

    internal CgroupMemoryUsage(string directory, string? processDirectory)
    {
        ArgumentException.ThrowIfNullOrEmpty(directory);
        _directory = directory;
        _processDirectory = processDirectory;
    }

    /// <inheritdoc/>
    public bool ShowsFreedBytesAtOnce => false;

    /// <summary>Reads the usage and the limit; a limit of <c>max</c>, or of all pages that can be counted, is none.</summary>
    /// <exception cref="FileNotFoundException">There are no such files: the process is in no group that counts its memory.</exception>
    /// <exception cref="FormatException">A file holds no number.</exception>
    public MemoryUsage Read() => (_files ??= FindFiles()).Read();

    /// <inheritdoc cref="CgroupFiles.ReadHardLimit"/>
    internal long ReadHardLimit() => (_files ??= FindFiles()).ReadHardLimit();

    /// <inheritdoc cref="CgroupFiles.ReadUnreclaimable"/>
    internal MemoryUsage ReadUnreclaimable() => (_files ??= FindFiles()).ReadUnreclaimable();

    /// <summary>As <see cref="ReadUnreclaimable"/>, or null if there is no group, no limit, or no way to read it.</summary>
    internal MemoryUsage? ReadIfLimited()
    {
        try
        {
            return ReadUnreclaimable() is { LimitBytes: < long.MaxValue } usage ? usage : null;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or FormatException)
        {
            return null;
        }
    }

    private CgroupFiles FindFiles() =>
        (_processDirectory is not null && CgroupLocation.Find(_processDirectory) is { } own ? CgroupFiles.In(own) : null)
        ?? CgroupFiles.In(_directory)
        ?? CgroupFiles.In(Path.Combine(_directory, "memory"))
        ?? throw new FileNotFoundException($"No memory files of a control group in '{_directory}'.", Path.Combine(_directory, "memory.current"));
}
