namespace MemTrace.Tool.HeapDumps.Snapshots.Platforms;

/// <summary>What differs by operating system when the tool takes a dump. The defaults assume nothing about it.</summary>
internal interface IPlatform
{
    static IPlatform Current { get; } =
        OperatingSystem.IsWindows() ? new WindowsPlatform()
        : OperatingSystem.IsLinux() ? new LinuxPlatform()
        : new MacPlatform();

    /// <summary>Whether <see cref="BelongsToOtherUser"/> can tell. Only then may the tool load native code from a program's folder.</summary>
    bool KnowsUsers => false;

    /// <summary>Whether a file can be deleted while it is open, and read afterwards.</summary>
    bool DeletesOpenFiles => true;

    /// <summary>The name of a native library's file.</summary>
    string LibraryFile(string name);

    /// <summary>Whether the linker gave a native library this id.</summary>
    bool HasBuildId(string library, ReadOnlySpan<byte> id) => false;

    bool BelongsToOtherUser(int processId) => false;

    /// <summary><c>Server</c> for <c>dotnet Server.dll</c>. Null if it is not known.</summary>
    string? AssemblyOf(int processId) => null;

    /// <summary>The diagnostic sockets that a process may have, wherever the client looks by itself.</summary>
    IEnumerable<string> SocketsOf(int processId) => [];

    /// <summary>Why a runtime cannot write its dump into a folder, as a sentence with the remedy. Null if it can.</summary>
    string? ObstacleIn(string folder) => null;
}
