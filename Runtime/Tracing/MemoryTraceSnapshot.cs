using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace MemTrace;

/// <summary>A trace tree, or the difference of two, at one moment: what each node counts, in bytes. Immutable.</summary>
public sealed class MemoryTraceSnapshot : IEquatable<MemoryTraceSnapshot>
{
    private const int ChildrenSearched = 8;

    private Dictionary<string, MemoryTraceSnapshot>? _childrenByName;

    internal MemoryTraceSnapshot(string name, long ownBytes, MemoryParts parts, IReadOnlyList<MemoryTraceSnapshot> children, (long Bytes, bool IsIncomplete) measured = default)
    {
        Name = name;
        OwnBytes = ownBytes;
        Parts = parts;
        Children = children;
        MeasuredBytes = measured.Bytes;
        IsIncomplete = measured.IsIncomplete || children.Any(child => child.IsIncomplete);
        TotalBytes = long.CreateSaturating(children.Aggregate((Int128)ownBytes, (sum, child) => sum + child.TotalBytes));
    }

    /// <summary>The name of the node.</summary>
    public string Name { get; }

    /// <summary>The bytes charged at the node itself.</summary>
    public long OwnBytes { get; }

    /// <summary>The bytes charged at the node and below.</summary>
    public long TotalBytes { get; }

    /// <summary>The part of <see cref="OwnBytes"/> that gauges and watched fields had at their last reading.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long MeasuredBytes { get; }

    /// <summary>Whether a gauge or a watched field at the node or below could not be read in full.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsIncomplete { get; }

    /// <summary>What caches and reported copies charge to the node, part by part. The parts also stand among the children.</summary>
    public MemoryParts Parts { get; }

    /// <summary>The nodes below: the parts in their order if caches charge here, then the others by name.</summary>
    public IReadOnlyList<MemoryTraceSnapshot> Children { get; }

    /// <summary>The child of that name; null if there is none.</summary>
    public MemoryTraceSnapshot? Child(string name) => Children.Count <= ChildrenSearched || name is null
        ? Children.FirstOrDefault(child => child.Name == name)
        : LazyInitializer.EnsureInitialized(ref _childrenByName, () => Children.ToDictionary(child => child.Name)).GetValueOrDefault(name);

    /// <summary>
    /// What changed since an earlier snapshot: each number minus the earlier one. A node that stands in only one of them counts as
    /// zero in the other.
    /// </summary>
    /// <exception cref="ArgumentNullException"><paramref name="earlier"/> is null.</exception>
    public MemoryTraceSnapshot Since(MemoryTraceSnapshot earlier)
    {
        ArgumentNullException.ThrowIfNull(earlier);
        var children = Children
            .Select(child => child.Since(earlier.Child(child.Name) ?? Nothing(child.Name)))
            .Concat(earlier.Children.Where(child => Child(child.Name) is null).Select(child => Nothing(child.Name).Since(child)));
        var measured = (MeasuredBytes - earlier.MeasuredBytes, IsIncomplete || earlier.IsIncomplete);
        return new MemoryTraceSnapshot(Name, OwnBytes - earlier.OwnBytes, Parts - earlier.Parts, [.. children], measured);
    }

    /// <summary>Whether both have the same nodes with the same numbers.</summary>
    public bool Equals(MemoryTraceSnapshot? other) =>
        other is not null && Name == other.Name && OwnBytes == other.OwnBytes && Parts == other.Parts && Children.SequenceEqual(other.Children)
        && MeasuredBytes == other.MeasuredBytes && IsIncomplete == other.IsIncomplete;

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as MemoryTraceSnapshot);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Name, OwnBytes, TotalBytes, Children.Count);

    /// <summary>The tree as text: a line a node, with the bytes here and below in a column. Control characters in names are escaped.</summary>
    public override string ToString()
    {
        var lines = new List<(string Label, long Bytes)>();
        Collect(lines, "", "");
        var labels = lines.Max(line => line.Label.Length);
        var numbers = lines.Max(line => Format(line.Bytes).Length);
        var text = new StringBuilder();
        foreach (var (label, bytes) in lines)
            text.Append(label.PadRight(labels)).Append("  ").Append(Format(bytes).PadLeft(numbers)).Append('\n');
        return text.ToString();
    }

    /// <summary>The tree as JSON: objects with <c>name</c>, <c>ownBytes</c>, <c>totalBytes</c> and, where there are any, <c>measuredBytes</c>, <c>isIncomplete</c> and <c>children</c>.</summary>
    /// <param name="indented">Whether to lay it out over lines.</param>
    public string ToJson(bool indented = false)
    {
        using var stream = new MemoryStream();
        using (var writer = new Utf8JsonWriter(stream, new JsonWriterOptions { Indented = indented })) WriteTo(writer);
        return Encoding.UTF8.GetString(stream.GetBuffer(), 0, (int)stream.Length);
    }

    /// <summary>Writes the tree as one JSON object; see <see cref="ToJson"/>.</summary>
    /// <exception cref="ArgumentNullException"><paramref name="writer"/> is null.</exception>
    public void WriteTo(Utf8JsonWriter writer)
    {
        ArgumentNullException.ThrowIfNull(writer);
        writer.WriteStartObject();
        writer.WriteString("name", Name);
        writer.WriteNumber("ownBytes", OwnBytes);
        writer.WriteNumber("totalBytes", TotalBytes);
        if (MeasuredBytes != 0) writer.WriteNumber("measuredBytes", MeasuredBytes);
        if (IsIncomplete) writer.WriteBoolean("isIncomplete", true);
        if (Children.Count != 0)
        {
            writer.WriteStartArray("children");
            foreach (var child in Children) child.WriteTo(writer);
            writer.WriteEndArray();
        }

        writer.WriteEndObject();
    }

    private static MemoryTraceSnapshot Nothing(string name) => new(name, 0, default, []);

    private static string Format(long bytes) => bytes.ToString("N0", System.Globalization.CultureInfo.InvariantCulture);

    private static string Printable(char character) =>
        char.IsControl(character) || character is '\u2028' or '\u2029' ? $"\\u{(int)character:X4}" : character.ToString();

    private void Collect(List<(string Label, long Bytes)> lines, string branch, string indent)
    {
        var note = IsIncomplete ? " (incomplete)" : MeasuredBytes != 0 ? " (measured)" : "";
        lines.Add((branch + string.Concat(Name.Select(Printable)) + note, TotalBytes));
        for (var at = 0; at < Children.Count; at++)
        {
            var isLast = at == Children.Count - 1;
            Children[at].Collect(lines, indent + (isLast ? "└─ " : "├─ "), indent + (isLast ? "   " : "│  "));
        }
    }
}
