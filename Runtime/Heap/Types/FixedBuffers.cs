using System.Reflection;

namespace MemTrace;

/// <summary>The fields in which .NET's sockets, files, readers and writers keep an array for as long as they are open. Immutable.</summary>
/// <remarks>The names are internal to .NET. A test fails if one changes.</remarks>
internal sealed class FixedBuffers
{
    private const string SocketOperation = "System.Net.Sockets.SocketAsyncEventArgs";

    private readonly bool[] _isFixed;

    // Null unless the class is a socket's operation.
    private readonly FieldInfo? _lastOperation;

    private FixedBuffers(bool[] isFixed, FieldInfo? lastOperation) =>
        (_isFixed, _lastOperation) = (isFixed, lastOperation);

    public static (string Class, string[] Fields)[] Rows { get; } =
    [
        ("System.IO.BinaryReader", ["_charBuffer"]),
        ("System.IO.BufferedStream", ["_buffer"]),
        ("System.IO.Compression.BrotliStream", ["_buffer"]),
        ("System.IO.Compression.DeflateStream", ["_buffer"]),
        ("System.IO.Strategies.BufferedFileStreamStrategy", ["_buffer"]),
        ("System.IO.StreamReader", ["_byteBuffer", "_charBuffer"]),
        ("System.IO.StreamWriter", ["_byteBuffer", "_charBuffer"]),
        ("System.Net.Http.Http2Connection", ["_incomingBuffer", "_outgoingBuffer"]),
        ("System.Net.Http.HttpConnection", ["_readBuffer", "_writeBuffer"]),
        ("System.Net.Security.SslStream", ["_buffer"]),
        ("System.Net.Sockets.SocketAsyncContext+BufferMemoryReceiveOperation", ["Buffer"]),
        (SocketOperation, ["_buffer", "_acceptBuffer"]),
        ("System.Net.WebSockets.ManagedWebSocket", ["_receiveBuffer"]),
        ("System.Security.Cryptography.CryptoStream", ["_inputBuffer", "_outputBuffer"]),
        ("System.Xml.XmlEncodedRawTextWriter", ["_bufBytes", "_bufChars"]),
        ("System.Xml.XmlTextReaderImpl", ["_ps"]),
        ("System.Xml.XmlUtf8RawTextWriter", ["_bufBytes"]),
    ];

    /// <summary>Null if the class has none.</summary>
    /// <param name="type">The class.</param>
    /// <param name="fields">Its fields that have references.</param>
    public static FixedBuffers? Of(Type type, FieldInfo[] fields) =>
        Array.ConvertAll(fields, IsFixed) is var isFixed && isFixed.Contains(true)
            ? new(isFixed, HeapLayout.FieldsOf(type).FirstOrDefault(IsLastOperation))
            : null;

    /// <summary>Whether the field at this position has one. What a socket has to send is the program's data.</summary>
    public bool Includes(object owner, int field) =>
        _isFixed[field] && !$"{_lastOperation?.GetValue(owner)}".StartsWith("Send", StringComparison.Ordinal);

    private static bool IsFixed(FieldInfo field) =>
        Array.Exists(Rows, row => row.Fields.Contains(field.Name) && row.Class == field.DeclaringType!.FullName);

    private static bool IsLastOperation(FieldInfo field) =>
        field is { Name: "_completedOperation", DeclaringType.FullName: SocketOperation };
}
