using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Holders.Building;

/// <summary>Builds unsafe code, in which the address of one element stands for its buffer.</summary>
internal sealed class Addresses(MemberBuilder member, GraphWriter writer)
{
    /// <summary><c>&amp;page[offset]</c>, <c>(byte*)entry.Address</c></summary>
    public Node? Of(IOperation address, ITypeSymbol? pointer) => writer.Link(BufferAt(address), writer.Value(pointer));

    /// <summary><c>Unsafe.CopyBlock(ref copy[0], ref page[0], size)</c>, <c>MemoryMarshal.CreateSpan(ref page[0], size)</c></summary>
    public Node? Invoke(IInvocationOperation call)
    {
        if (call.Instance is not null)
            return Of(call.Instance, call.Type);

        var values = call.Arguments.ToLookup(
            argument => argument.Parameter?.Name,
            argument => BufferAt(argument.Value)
        );
        var extent = member.Extents.OfCall(call.TargetMethod, call.Arguments);
        if (values["destination"].FirstOrDefault() is not { } destination)
            return writer.Link(
                values.FirstOrDefault()?.First(),
                writer.Value(call.Type),
                EdgeKind.View,
                extent: extent
            );

        writer.Link(
            values["source"].FirstOrDefault(),
            destination.Shape.IsBuffer ? destination : null,
            EdgeKind.Fill,
            extent: extent
        );
        return null;
    }

    /// <summary>The buffer that an address, an element or a reference lies in. Any other value is returned as it is.</summary>
    private Node? BufferAt(IOperation address)
    {
        var value = member.Evaluate(address);

        // 'byte tag = page[0];' has an address of its own.
        if (address is ILocalReferenceOperation { Local.IsRef: false, Type.SpecialType: not SpecialType.System_IntPtr })
            return value;
        var origins = Graphs.Closure<Node>(value is null ? [] : [value], Before);
        return origins.Find(node => node.Shape.IsBuffer) ?? NativeMemoryAt(origins.LastOrDefault()) ?? value;

        // A reference comes from the first argument of 'GetReference', 'Unsafe.Add' or an indexer. A number that is read does not.
        static IEnumerable<Node> Before(Node node) =>
            node.ResultOf is var (call, _)
                ? call.Arguments.OfType<Node>().Take(call.Method.RefKind != RefKind.None ? 1 : 0)
                : node.In.Where(edge => edge.Kind == EdgeKind.Move).Select(edge => edge.From).Take(1);
    }

    /// <summary>An entry can have its bytes behind an <see cref="IntPtr"/> field.</summary>
    private Node? NativeMemoryAt(Node? address)
    {
        if (
            address
            is not { Shape.Type.SpecialType: SpecialType.System_IntPtr, In: [{ Kind: EdgeKind.Load, From: var owner }] }
        )
            return null;
        var compilation = writer.Member.Project.Compilation;
        var bytes = compilation.CreatePointerTypeSymbol(compilation.GetSpecialType(SpecialType.System_Byte));
        return writer.Link(owner, writer.Value(bytes), EdgeKind.Member);
    }
}
