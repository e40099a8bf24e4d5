using System.IO.Compression;
using System.Net;
using System.Net.Sockets;
using System.Xml;
using MemTrace.Tests.Subject;
using MemTrace.Tests.Support;
using MemTrace.Tests.Watches;

namespace MemTrace.Tests.Recounting;

/// <summary>Piles of small arrays are buffers, and the fixed arrays of .NET's sockets and streams are not.</summary>
public sealed class BufferTests : WatchTest
{
    private const int Size = 50_000;

    private static readonly Dictionary<string, Func<IDisposable>> s_open = new()
    {
        ["file"] = () => Written(File.Create(Path.GetTempFileName(), Size, FileOptions.DeleteOnClose)),
        ["buffered"] = () => Written(new BufferedStream(Stream.Null, Size)),
        ["compressed"] = () => Written(new GZipStream(Stream.Null, CompressionLevel.Fastest)),
        ["reader"] = () => new StreamReader(Stream.Null, bufferSize: Size),
        ["writer"] = () => new StreamWriter(Stream.Null, bufferSize: Size),
        ["XML writer"] = () => XmlWriter.Create(Stream.Null),
        ["derived writer"] = () => new LogWriter(),
    };

    public static TheoryData<string> OpenStreams => [.. s_open.Keys];

    [Theory, MemberData(nameof(OpenStreams))]
    public void OpenStream_NeedsNoCount(string kind)
    {
        using IDisposable stream = s_open[kind]();

        MemoryRecount recount = Root.Recount(new Broker(stream));

        Assert.InRange(recount.HeldBytes, 6000, long.MaxValue);
        recount.ThrowIfUncounted(toleranceBytes: 1000);
    }

    [Fact]
    public void StreamBehindAWriter_AndTheOwnFieldOfADerivedOne_HaveBuffers()
    {
        using var writer = new StreamWriter(new MemoryStream(Size));
        using var derived = new LogWriter { Pending = new byte[Size] };

        Assert.Equal(2 * Size, BuffersOf(writer, derived));
    }

    [Fact]
    public void Socket_HasABufferOnlyForWhatItSends()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        socket.Connect(listener.LocalEndpoint);
        using SocketAsyncEventArgs receive = new(),
            send = new();
        receive.SetBuffer(new byte[Size]);
        send.SetBuffer(new byte[300]);

        Assert.True(socket.ReceiveAsync(receive));
        socket.SendAsync(send);

        Assert.Equal(
            (300, 300),
            (BuffersOf(socket, receive, send), BuffersOf(new object[] { new object[] { receive, send } }))
        );
    }

    /// <summary>Those names are internal to .NET.</summary>
    [Fact]
    public void EachFixedBuffer_IsAFieldOfItsClass()
    {
        Type[] neighbors =
        [
            typeof(object),
            typeof(BrotliStream),
            typeof(DeflateStream),
            typeof(HttpClient),
            typeof(Socket),
            typeof(System.Net.Security.SslStream),
            typeof(System.Net.WebSockets.WebSocket),
            typeof(System.Security.Cryptography.CryptoStream),
            typeof(XmlReader),
        ];
        Assert.All(FixedBuffers.Rows, row =>
        {
            Type type = neighbors.Select(one => one.Assembly.GetType(row.Class)).OfType<Type>().Single();
            Assert.Empty(row.Fields.Except(TypeReferences.FieldsOf(type).Select(field => field.Name)));
        });
    }

    [Fact, LongTest]
    public void SeededSmallArrays_AreBuffersExactlyInARowWithOverAMegabyte_AndAnyCountCoversThem()
    {
        Assert.All(Enumerable.Range(0, LongTests.Scale(120)), seed =>
        {
            var random = new Random(seed);
            var broker = new Broker();
            long inFlight = Fill(broker.InFlight.Add, 1_000_000 + random.Next(2), random);
            long ready = Fill(broker.Ready.Enqueue, random.Next(2_000_000), random);
            MemoryTrace trace = new ManualTimers().NewRoot();

            Assert.Equal(Pile(inFlight) + Pile(ready), trace.Recount(broker).Holders.Sum(row => row.BufferBytes));

            Count(trace, "Broker.InFlight", broker.InFlight, Pile(inFlight), seed);
            Count(trace, "Broker.Ready", broker.Ready, Pile(ready), seed / 3);
            trace.Recount(broker).ThrowIfUncounted(0);
            broker.Poison(new byte[20_000]);
            Assert.Throws<MemoryMismatchException>(() => trace.Recount(broker).ThrowIfUncounted());

            void Count(MemoryTrace root, string field, object value, long bytes, int way)
            {
                if (way % 3 == 0)
                    root.Child(field).Watch(value);
                else if (way % 3 == 1)
                    root.Child(field).Gauge(broker, _ => bytes);
                else
                    root.Child(field).Add(bytes);
            }
        });

        static long Pile(long bytes) => bytes > 1_000_000 ? bytes : 0;
    }

    [Fact]
    public void ShortStringsAndShortArraysOfOtherNumbers_MakeNoPile() =>
        Assert.Equal(
            0,
            BuffersOf(Enumerable.Range(0, 30_000).Select(_ => (new string('x', 50), new sbyte[100])).ToList())
        );

    private static long Fill(Action<byte[]> add, int bytes, Random random)
    {
        for (int left = bytes, length; left > 0; left -= length)
            add(new byte[length = Math.Min(left, random.Next(64, 128))]);
        return bytes;
    }

    private static Stream Written(Stream stream)
    {
        stream.WriteByte(1);
        return stream;
    }

    private long BuffersOf(params object[] roots) => Root.Recount(roots).Holders.Sum(row => row.BufferBytes);

    private sealed class LogWriter() : StreamWriter(Stream.Null, bufferSize: Size)
    {
        public byte[]? Pending { get; init; }
    }
}
