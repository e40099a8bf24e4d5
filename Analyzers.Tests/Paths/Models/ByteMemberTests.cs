using System.Buffers;
using System.Reflection;
using MemTrace.Analyzers.Paths.Models;

namespace MemTrace.Analyzers.Tests.Paths.Models;

/// <summary>Makes someone decide about each member that a new .NET adds for bytes. <c>MembersWithoutRow.txt</c> has the reasons to write no row.</summary>
[LongTest]
public sealed class ByteMemberTests
{
    /// <summary>The rows that say what a member does with bytes.</summary>
    private static readonly ModelTag[] s_tags =
    [
        ModelTag.Copies,
        ModelTag.Encodes,
        ModelTag.Serializes,
        ModelTag.Feeds,
        ModelTag.Redirects,
        ModelTag.Writes,
        ModelTag.Appends,
        ModelTag.Fills,
        ModelTag.Parses,
        ModelTag.Extracts,
        ModelTag.Decodes,
        ModelTag.Advances,
        ModelTag.Wraps,
        ModelTag.Opens,
        ModelTag.Reads,
        ModelTag.Consumes,
        ModelTag.Keeps,
        ModelTag.Addresses,
    ];

    private static readonly Type[] s_buffers =
    [
        typeof(byte[]),
        typeof(Span<byte>),
        typeof(ReadOnlySpan<byte>),
        typeof(Memory<byte>),
        typeof(ReadOnlyMemory<byte>),
        typeof(ArraySegment<byte>),
        typeof(ReadOnlySequence<byte>),
        typeof(IBufferWriter<byte>),
    ];

    private static readonly Type[] s_types =
    [
        .. Directory
            .GetFiles(Path.GetDirectoryName(typeof(object).Assembly.Location)!, "System*.dll")
            .Where(file => !file.EndsWith(".Native.dll", StringComparison.Ordinal))
            .SelectMany(file => Assembly.Load(Path.GetFileNameWithoutExtension(file)).GetExportedTypes())
            .Distinct(),
    ];

    private static readonly List<(string Namespace, string Type, string Member)> s_members =
    [
        .. (
            from type in s_types
            from member in type.GetMembers(
                    BindingFlags.Public | BindingFlags.Instance | BindingFlags.Static | BindingFlags.DeclaredOnly
                )
                .OfType<MethodBase>()
            where TakesOrReturnsBytes(member)
            select (type.Namespace!, type.Name.Split('`')[0], member.IsConstructor ? "new" : member.Name)
        ).Distinct(),
    ];

    /// <summary>Each name of the file, as <c>Type.Member</c>. Either part may be <c>*</c>.</summary>
    private static readonly List<(string Type, string Member)> s_excused =
    [
        .. from line in File.ReadLines(
            Path.Combine(Repository.Folder, "Analyzers.Tests", "Paths", "Models", "MembersWithoutRow.txt")
        )
        from names in line.Split('#')[0].Split(' ', StringSplitOptions.RemoveEmptyEntries)
        let parts = names.Split('.')
        from member in parts[1].Split('|')
        select (parts[0], member),
    ];

    [Fact]
    public void Each_member_for_bytes_has_a_row_or_a_reason_to_have_none()
    {
        var open =
            from member in WithoutRow()
            where !s_excused.Exists(name => Names(name, member))
            group member.Member by member.Type into same
            select $"{same.Key}.{string.Join('|', same)}";

        Assert.True(
            !open.Any(),
            $"Add a row to Payload.models, or a reason to MembersWithoutRow.txt:\n{string.Join('\n', open)}"
        );
    }

    [Fact]
    public void Each_reason_is_for_a_member_without_a_row()
    {
        var members = WithoutRow();

        Assert.DoesNotContain(s_excused, name => !members.Exists(member => Names(name, member)));
    }

    /// <summary>Those of the namespaces in which a row names a type.</summary>
    private static List<(string Type, string Member)> WithoutRow() =>
        [
            .. from inNamespace in s_members.GroupBy(member => member.Namespace, member => (member.Type, member.Member))
            where inNamespace.Any(HasRowForItsType)
            from member in inNamespace
            where !HasRow(member)
            select member,
        ];

    private static bool HasRow((string Type, string Member) member) =>
        Array.Exists(s_tags, tag => ModelTable.Shipped.HasTag(tag, member.Type, member.Member));

    private static bool HasRowForItsType((string Type, string Member) member) =>
        Array.Exists(s_tags, tag =>
            ModelTable.Shipped.HasTag(tag, member.Type, member.Member)
            && !ModelTable.Shipped.HasTag(tag, "*", member.Member)
        );

    private static bool Names((string Type, string Member) name, (string Type, string Member) member) =>
        (name.Type == "*" || name.Type == member.Type) && (name.Member == "*" || name.Member == member.Member);

    /// <summary>An override has the row of the member that it overrides.</summary>
    private static bool TakesOrReturnsBytes(MethodBase member) =>
        member is MethodInfo method
            ? method.GetBaseDefinition() == method && (TakesBytes(method) || IsBytes(method.ReturnType))
            : TakesBytes(member);

    private static bool TakesBytes(MethodBase member) =>
        Array.Exists(member.GetParameters(), one => IsBytes(one.ParameterType));

    private static bool IsBytes(Type type) =>
        s_buffers.Contains(type)
        || type.IsAssignableTo(typeof(Stream))
        || (type.IsByRef ? IsBytes(type.GetElementType()!) : Array.Exists(type.GenericTypeArguments, IsBytes));
}
