using MemTrace.Tests.Subject;
using MemTrace.Tests.Support;
using MemTrace.Tests.Watches;

namespace MemTrace.Heaps.Tests;

/// <summary>A reading of a service provider has the program's static fields.</summary>
public sealed class StaticFieldTests : WatchTest
{
    [Fact]
    public async Task Reading_HasThoseInUse_RunsNoConstructor_AndLoadsNoAssembly() =>
        Assert.Equal(
            [
                "InAStruct.Slice",
                "Lazily.Bytes",
                "Named.Bytes",
                "Plain.Items",
                "Repository.s_rows",
                "WithKeys.Current",
                "WithoutConstructor.Bytes",
            ],
            await SubjectProcess.RunAsync("statics")
        );

    [Fact]
    public async Task Plugin_IsNotStartedOrKept_AndCountsOnceItRuns() =>
        Assert.Equal(
            ["started: False, row: False", "the library is asked for", "started: True, row: True", "unloaded: True"],
            await SubjectProcess.RunAsync("late-statics")
        );

    /// <summary>The question uses internal names of .NET. This fails if they change, or their meaning does.</summary>
    [Fact]
    public void Runtime_TellsWhetherAClassIsInitialized()
    {
        InitializedClasses classes = Assert.IsType<InitializedClasses>(InitializedClasses.OfRuntime);
        Assert.False(classes.Includes(typeof(Late<int>)));

        Assert.NotNull(Late<int>.Value);
        Assert.Throws<TypeInitializationException>(() => Late<string>.Value);

        Assert.Equal(
            [true, false, false, false, false],
            new[]
            {
                typeof(Late<int>),
                typeof(Late<string>),
                typeof(Late<object>),
                typeof(Late<>),
                typeof(int*),
            }.Select(classes.Includes)
        );
    }

    [Fact]
    public void AnswerThatIsWrongForAKnownClass_IsNotUsed() =>
        Assert.All(new Func<nint, bool>?[] { null, _ => true, _ => false }, one =>
            Assert.Null(InitializedClasses.TryCreate(one))
        );

    [Fact]
    public void RuntimeThatCannotBeAsked_HasNoneRead_AndTheResultSaysSo()
    {
        var services = new Services([]);
        Root.EnsureTree().WalkOptions = new() { FindInitializedClasses = () => null };
        using IDisposable watch = Root.WatchAll(services);

        Root.Measure();

        MemoryRecount recount = Root.LastRecount!;
        Assert.Equal((true, false), (recount.LacksStaticFields, recount.IsIncomplete));
        Assert.Equal(Root.Recount(services).HeldBytes, recount.HeldBytes);
        Assert.Contains("Static fields are not read", recount.ToString());
    }

    private static class Late<T>
    {
        static Late() => Value = typeof(T) == typeof(int) ? new object() : throw new NotSupportedException();

        public static object Value { get; }
    }
}
