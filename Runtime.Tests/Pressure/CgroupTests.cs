namespace MemTrace.Tests.Pressure;

/// <summary>The layouts of hosts and containers, as files in a temporary folder.</summary>
public sealed class CgroupTests : IDisposable
{
    // The space must be escaped in mountinfo.
    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("memtrace cgroup");

    [Fact]
    public void Version2Service_HasTheLowestLimitAbove_AndNoInactivePageCache()
    {
        Write("proc/cgroup", "0::/db.slice/store.service");
        Write("proc/mountinfo", Mount("/", "fs", "cgroup2 cgroup2 rw"));
        Write("fs/cgroup.controllers", "memory");
        Write("fs/db.slice/memory.max", "1000");
        Write("fs/db.slice/store.service/memory.max", "2000");
        Write("fs/db.slice/store.service/memory.current", "900");
        Write("fs/db.slice/store.service/memory.stat", "anon 100\ninactive_file 700\nactive_file 100");

        Assert.Equal(new MemoryUsage(200, 1000), ReadOwnGroup());
        Assert.Equal(new MemoryUsage(200, 1000), new CgroupMemoryUsage(PathOf("fs/db.slice/store.service")).Read());
    }

    [Fact]
    public void Version2GroupWithoutTheMemoryController_CountsInItsParent()
    {
        Write("proc/cgroup", "0::/worker");
        Write("proc/mountinfo", Mount("/", "fs", "cgroup2 cgroup2 rw"));
        Write("fs/memory.current", "5");
        Write("fs/memory.max", "10");
        Write("fs/worker/cgroup.controllers", "");

        Assert.Equal(new MemoryUsage(5, 10), ReadOwnGroup());
    }

    [Fact]
    public void Version1Container_UsesTheMountOfItsOwnGroup_AndTheHierarchicalLimit()
    {
        Write("proc/cgroup", "0::/docker/abc\n5:cpu,cpuacct:/other\n4:memory:/docker/abc");
        Write(
            "proc/mountinfo",
            string.Join(
                '\n',
                Mount("/", "fs/unified", "cgroup2 cgroup2 rw"),
                Mount("/docker/abc", "fs/cpu", "cgroup cgroup rw,cpu,cpuacct"),
                Mount("/docker/ab", "fs/neighbor", "cgroup cgroup rw,memory"),
                Mount("/docker/abc", "fs/mem", "cgroup cgroup rw,memory")
            )
        );
        Write("fs/mem/memory.usage_in_bytes", "900");
        Write("fs/mem/memory.limit_in_bytes", "9223372036854771712");
        Write("fs/mem/memory.stat", "inactive_file 1\nhierarchical_memory_limit 1000\ntotal_inactive_file 300");

        Assert.Equal(new MemoryUsage(600, 1000), ReadOwnGroup());
    }

    [Theory]
    [InlineData("0", 1000)]
    [InlineData("1", 55)]
    public void Version1Group_HasItsParentsLimit_OnlyWithAHierarchy(string useHierarchy, long limit)
    {
        Write("fs/memory.usage_in_bytes", "50");
        Write("fs/memory.limit_in_bytes", "100");
        Write("fs/memory.use_hierarchy", useHierarchy);
        Write("fs/app/memory.usage_in_bytes", "5");
        Write("fs/app/memory.limit_in_bytes", "1000");
        Write("fs/app/memory.use_hierarchy", "1");

        Assert.Equal(new MemoryUsage(5, limit), new CgroupMemoryUsage(PathOf("fs/app")).Read());
    }

    [Theory]
    [InlineData("max", "max", 990, 710)]
    [InlineData("650", "max", 990, 650)]
    [InlineData("max", "900", 990, 610)]
    [InlineData("max", "max", 500, 1000)]
    [InlineData("max", "100", 990, 0)]
    public void Limit_IsWhatMemoryHighAndOtherGroupsLeave(
        string ownHigh,
        string parentHigh,
        int parentUsage,
        long limit
    )
    {
        Write("fs/memory.max", "1000");
        Write("fs/memory.high", parentHigh);
        Write("fs/memory.current", $"{parentUsage}");
        Write("fs/memory.stat", "inactive_file 100");
        Write("fs/app/memory.high", ownHigh);
        Write("fs/app/memory.current", "600");
        var source = new CgroupMemoryUsage(PathOf("fs/app"));

        Assert.Equal((new MemoryUsage(600, limit), 1000), (source.Read(), source.ReadHardLimit()));
    }

    [Theory]
    [InlineData(false, "active_file 500", "", 900)]
    [InlineData(false, "slab_reclaimable 500", "slab_reclaimable 200", 700)]
    [InlineData(false, "active_file 500", "active_file 200", 700)]
    [InlineData(false, "active_file 500\nfile_dirty 100\nfile_writeback 20\nfile_mapped 3", "", 777)]
    [InlineData(true, "total_active_file 500\ntotal_dirty 100\ntotal_writeback 20\ntotal_mapped_file 3", "", 777)]
    public void CleanPageCacheOfOtherGroups_TakesNoRoom(bool isVersion1, string parentStat, string ownStat, long limit)
    {
        string usage = isVersion1 ? "memory.usage_in_bytes" : "memory.current";
        Write(isVersion1 ? "fs/memory.limit_in_bytes" : "fs/memory.max", "1000");
        Write($"fs/{usage}", "1000");
        Write("fs/memory.stat", parentStat);
        Write($"fs/app/{usage}", "400");
        Write("fs/app/memory.stat", ownStat);

        Assert.Equal(new MemoryUsage(400, limit), new CgroupMemoryUsage(PathOf("fs/app")).Read());
    }

    [Fact]
    public void WithoutProcFiles_TheDirectoryItselfIsRead()
    {
        Write("fs/memory.current", "5");
        Write("fs/memory.stat", "inactive_file 6");

        Assert.Equal(new MemoryUsage(0), ReadOwnGroup());
    }

    [Fact]
    public void ProcessWithoutAMemoryGroup_IsRefused()
    {
        Write("proc/cgroup", "3:cpu:/");
        Write("proc/mountinfo", Mount("/", "fs/cpu", "cgroup cgroup rw,cpu"));

        Assert.Throws<FileNotFoundException>(() => ReadOwnGroup());
    }

    public void Dispose() => _root.Delete(recursive: true);

    private MemoryUsage ReadOwnGroup() => new CgroupMemoryUsage(PathOf("fs"), PathOf("proc")).Read();

    private string PathOf(string file) => Path.Combine(_root.FullName, file);

    private string Mount(string root, string point, string fileSystem) =>
        $"30 25 0:26 {root} {PathOf(point).Replace(" ", @"\040", StringComparison.Ordinal)} rw shared:4 - {fileSystem}";

    private void Write(string file, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(PathOf(file))!);
        File.WriteAllText(PathOf(file), text + "\n");
    }
}
