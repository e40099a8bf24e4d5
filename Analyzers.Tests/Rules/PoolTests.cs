using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Rules;
using MemTrace.Analyzers.Rules.Contracts;
using MemTrace.Analyzers.Rules.Releasing;
using MemTrace.Analyzers.Rules.Undecided;

namespace MemTrace.Analyzers.Tests.Rules;

[LongTest]
public sealed class PoolTests
{
    [Fact]
    public Task LostBuffers_AreNotCalledCopies() =>
        RuleTest<MT2001NotReleasedOnEveryPath>.VerifyMessagesAsync(
            """
            using System.Buffers;

            class C(ArrayPool<byte> arrays, MemoryPool<byte> owners)
            {
                public void Run()
                {
                    var array = {|#0:arrays.Rent(1)|};
                    var owner = {|#1:owners.Rent(1)|};
                    arrays.Return(arrays.Rent(1));
                    owners.Rent(1).Dispose();
                }
            }
            """,
            [
                "'array' (from 'ArrayPool.Rent') is not released. "
                    + "Release it on every path, or transfer its ownership.",
                "'owner' (from 'MemoryPool.Rent') is not released. "
                    + "Release it on every path, or transfer its ownership.",
            ],
            pools: "TRUE"
        );

    [Fact]
    public Task LossThatNeedsAnException_NamesTheCall() =>
        RuleTest<MT2001NotReleasedOnEveryPath>.VerifyMessagesAsync(
            """
            class C(System.Buffers.MemoryPool<byte> pool)
            {
                public System.Buffers.IMemoryOwner<byte>? Read(Stream input)
                {
                    try
                    {
                        var page = {|#0:pool.Rent(1)|};
                        input.ReadExactly(page.Memory.Span);
                        return page;
                    }
                    catch (IOException)
                    {
                        return null;
                    }
                }
            }
            """,
            [
                "'page' (from 'MemoryPool.Rent') is not released when 'input.ReadExactly(page.Memory.Span)' throws. "
                    + "Release it on every path, or transfer its ownership.",
            ],
            pools: "true"
        );

    [Fact]
    public Task FieldsThatAreUndecidedForOneReason_ShareOneMessage() =>
        RuleTest<MT5001CouldNotBeChecked>.VerifyMessagesAsync(
            """
            public static class Outer
            {
                public static void Start(System.Buffers.ArrayPool<byte> pool, Codec codec) => codec.Open(pool);
            }

            public class Codec
            {
                private byte[] _input = [], _output = [];

                internal void Open(System.Buffers.ArrayPool<byte> pool)
                {
                    {|#0:_input = pool.Rent(1)|};
                    _output = pool.Rent(1);
                }

                public void Close(System.Buffers.ArrayPool<byte> pool)
                {
                    pool.Return(_input);
                    pool.Return(_output);
                }
            }
            """,
            [
                "The buffer in '_input' could not be checked: it depends on what the field holds at each call. The same holds for '_output'. "
                    + "Release a copy exactly where it leaves its field or collection, and test the field itself in place of any flag.",
            ],
            pools: "true"
        );

    [Fact]
    public Task BuilderThatOnlyALongInputWouldGrow_IsNamedAsNotDisposed() =>
        RuleTest<MT5001CouldNotBeChecked>.VerifyMessagesAsync(
            """
            using System.Buffers;

            ref struct Letters(Span<char> room)
            {
                private Span<char> _room = room;
                private char[]? _rented;
                private int _count;

                public void Add(char letter)
                {
                    if (_count == _room.Length)
                    {
                        var larger = ArrayPool<char>.Shared.Rent(2 * _count);
                        if (_rented is not null)
                            ArrayPool<char>.Shared.Return(_rented);
                        _room = _rented = larger;
                    }
                    _room[_count++] = letter;
                }

                public void Dispose()
                {
                    if (_rented is not null)
                        ArrayPool<char>.Shared.Return(_rented);
                    _rented = null;
                }
            }

            public static class Words
            {
                public static void Read(string text)
                {
                    var letters = new Letters(stackalloc char[64]);
                    foreach (var letter in text)
                        {|#0:letters.Add(letter)|};
                }
            }
            """,
            [
                "'letters.Add(letter)' (from 'Letters.Add') could not be checked: its owner is not disposed, and may have rented it. "
                    + "Dispose the object on every path, also before it is replaced or removed.",
            ],
            pools: "true"
        );

    [Fact]
    public Task CompilerErrorInDispose_GivesNoWarningInTheConstructor() =>
        RuleTest<MT2001NotReleasedOnEveryPath>.VerifyMessagesAsync(
            """
            class C(System.Buffers.ArrayPool<byte> pool) : IDisposable
            {
                readonly byte[] _array = pool.Rent(1);

                public void Dispose() => pool.Return(_array, {|CS0103:typo|});
            }
            """,
            []
        );

    [Fact]
    public Task SecondReturn_NamesTheCallThatThrows() =>
        RuleTest<MT2003ReleasedTwice>.VerifyMessagesAsync(
            """
            class C(System.Buffers.ArrayPool<byte> pool)
            {
                public void Run(int length)
                {
                    var array = pool.Rent(1);
                    try
                    {
                        pool.Return(array);
                        array = pool.Rent(length);
                    }
                    finally
                    {
                        {|#0:pool.Return(array)|};
                    }
                }
            }
            """,
            [
                "'array' (from 'ArrayPool.Rent') is released twice when 'pool.Rent(length)' throws. Remove one of the releases.",
            ],
            pools: "true"
        );

    [Theory]
    [InlineData("")]
    [InlineData("false")]
    public Task WithoutTheProperty_NothingIsChecked(string value) =>
        RuleTest<MT2001NotReleasedOnEveryPath>.VerifyMessagesAsync(
            "class C(System.Buffers.ArrayPool<byte> pool) { public void Run() => pool.Rent(1); }",
            [],
            value
        );

    [Fact]
    public Task KeptBuffer_NamesTheField() =>
        RuleTest<MT2001NotReleasedOnEveryPath>.VerifyMessagesAsync(
            """
            class C(System.Buffers.ArrayPool<byte> pool)
            {
                public byte[]? Body;

                public void Run()
                {
                    var body = {|#0:pool.Rent(1)|};
                    Body = body;
                }
            }
            """,
            [
                "'body' (from 'ArrayPool.Rent') is not released: it is stored in 'C.Body', which does not own it. "
                    + "Add [OwnsMemory(MemoryPortion.None)] to 'Body', which must then release the buffer.",
            ]
        );

    [Fact]
    public Task OwnLineForAPoolMember_ReplacesTheShippedOne() =>
        RuleTest<MT2003ReleasedTwice>.VerifyMessagesAsync(
            """
            class C(System.Buffers.ArrayPool<byte> pool)
            {
                public void Run(byte[] array)
                {
                    pool.Return(array);
                    pool.Return(array);
                }
            }
            """,
            [],
            annotations: "ReportsMemory ; System.Buffers.ArrayPool<T>.Return ; #0"
        );

    [Fact]
    public async Task TracedPools_AreCheckedLikeTheirBaseTypes()
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([
            """
            class C(TracedArrayPool<byte> arrays, TracedMemoryPool<byte> owners)
            {
                public void Run()
                {
                    var array = arrays.Rent(1);
                    var owner = owners.Rent(1);
                    arrays.Return(arrays.Rent(1));
                    owners.Rent(1).Dispose();
                }
            }
            """,
        ]);

        Assert.Equal(
            [("MT2001", "array"), ("MT2001", "owner")],
            (await workspace.FindingsAsync()).Select(finding => (finding.Id, finding.CopyFacts.Local))
        );
    }

    [Fact]
    public Task SubclassesOfAPool_NeedNoAttributes() =>
        RuleTest<MT3002ContractChanged>.VerifyMessagesAsync(
            """
            class Plain : System.Buffers.ArrayPool<byte>
            {
                public override byte[] Rent(int size) => new byte[size];

                public override void Return(byte[] array, bool clear) { }
            }

            class Padded : Plain
            {
                public override byte[] Rent(int size) => base.Rent(size + 8);
            }
            """,
            []
        );

    [Fact]
    public void MissingPoolTypes_AreNotAnnotated()
    {
        var compilation = Microsoft.CodeAnalysis.CSharp.CSharpCompilation.Create("NoReferences");
        var own = ProjectAnnotations.Resolve(compilation, [], TestContext.Current.CancellationToken);

        Assert.Empty(PoolAnnotations.AddTo(own, compilation).Targets);
    }
}
