namespace MemTrace.Tests.Pressure;

public sealed class MemorySizeTests
{
    [Theory]
    [InlineData("0", 0)]
    [InlineData("1048576", 1 << 20)]
    [InlineData("7 B", 7)]
    [InlineData("512MiB", 512 << 20)]
    [InlineData("512Mi", 512 << 20)]
    [InlineData(" 2 GB ", 2_000_000_000)]
    [InlineData("1.5gib", 3L << 29)]
    [InlineData("0.0015kB", 1)]
    [InlineData("5MB", 5_000_000)]
    [InlineData("5TB", 5_000_000_000_000)]
    [InlineData("2KiB", 2048)]
    [InlineData("2Ki", 2048)]
    [InlineData("1Gi", 1 << 30)]
    [InlineData("1Ti", 1L << 40)]
    [InlineData("3TiB", 3L << 40)]
    [InlineData("25%", 250)]
    [InlineData("12.5 %", 125)]
    [InlineData("9223372036854775807", long.MaxValue)]
    public void Amount_IsRead(string text, long bytes) => Assert.Equal(bytes, MemorySize.Parse(text, () => 1000));

    [Theory]
    [InlineData("")]
    [InlineData("MiB")]
    [InlineData("512M")]
    [InlineData("-1GB")]
    [InlineData("1,5GB")]
    [InlineData("1e9")]
    [InlineData("1.2.3GB")]
    [InlineData("101%")]
    [InlineData("9223372036854775808")]
    [InlineData("99999999999999999999 TiB")]
    public void OtherText_IsRefused_AndNamed(string text) =>
        Assert.StartsWith(
            $"'{text}' is ",
            Assert.Throws<FormatException>(() => MemorySize.Parse(text)).Message,
            StringComparison.Ordinal
        );

    [Fact]
    public void Percentage_WithoutAContainerLimit_IsOfTheAvailableMemory()
    {
#pragma warning disable RS0030 // No test changes the available memory.
        long half = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 2;
#pragma warning restore RS0030

        Assert.Equal(half, MemorySize.Parse("50%", () => long.MaxValue));
        Assert.Equal(
            half,
            MemorySize.Parse(
                "50%",
                new CgroupMemoryUsage(Path.Combine(AppContext.BaseDirectory, "no-group")).ReadHardLimit
            )
        );
    }
}
