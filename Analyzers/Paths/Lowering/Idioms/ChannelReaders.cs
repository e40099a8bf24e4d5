using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Paths.Flows;
using MemTrace.Analyzers.Paths.Ir;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Paths.Lowering;

/// <summary>
/// An element that is read from a channel belongs to its reader. A worker that gets the channel as a parameter is therefore
/// checked by itself, as if the channel were in an owned field.
/// </summary>
internal static class ChannelReaders
{
    /// <summary>Whether a parameter is a channel for copies, of an async method without attributes.</summary>
    public static bool MayBeRead(IParameterSymbol parameter, LoweringContext context) =>
        parameter.ContainingSymbol is IMethodSymbol { IsAsync: true } worker
        && context.TypeOf(parameter.Type).IsChannel
        && context.Contracts.For(worker) == MemberContract.None
        && context.Shapes.Of(parameter.Type).HasCopies;

    /// <summary>The field that stands for a parameter. Null unless an async method releases the copies that it reads from it.</summary>
    public static Field? FieldFor(IParameterSymbol parameter, LoweringContext context)
    {
        var worker = parameter.ContainingSymbol as IMethodSymbol;
        if (!MayBeRead(parameter, context) || context.Callees.Lower(worker!) is not { } lowered)
            return null;
        var elements = context.Flows.Of(lowered.Body, new FlowStart.Parameter(parameter.ArgumentIndex()));
        var layout = context.Layouts.OfField(parameter.Type, Portion.None, isMutable: false, inferred: null);
        var source = new Acquisition(
            AcquisitionKind.Field,
            SourceSite.Of(parameter)!,
            parameter.Name,
            Portion.None,
            layout
        );

        // Only the writers know whether an element arrives reported. A reader that reports none relies on that.
        var onlyReleases = elements.Has(Effect.Releases | Effect.Disposes) && elements.Reported == Portion.None;
        return onlyReleases && !source.IsRented
            ? new($"<{parameter.Name}>", context.TypeOf(parameter.Type)) { Kind = FieldKind.ReadOnly, Owned = source }
            : null;
    }
}
