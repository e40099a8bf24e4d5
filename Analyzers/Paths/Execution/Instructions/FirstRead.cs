using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Execution;

/// <summary>
/// Gives a field its value when a path first reads it. That is the default in a new object, a copy in an owned field, and otherwise
/// a free input. It is unknown wherever a free input could contradict the program.
/// </summary>
internal readonly struct FirstRead(PathRun path, Symbol parent, Field field)
{
    /// <summary>Ends the walk along a linked structure.</summary>
    private const int MaxDepth = 6;

    private readonly HeapObject _content = path.State[parent];
    private readonly Field _field = field;

    private Doubt? DoubtOfParent => parent.Doubt ?? _content.Doubt;

    /// <summary>Nothing but a store gives the field another value. A history runs the initializers of the analyzed object too.</summary>
    private bool KeepsDefault =>
        _field.Kind != FieldKind.Computed
        && (parent.Role == InputRole.This || _field.Kind is not (FieldKind.Volatile or FieldKind.Preset));

    /// <summary>The object was there before the call, and no other code has had the chance to deal with its content.</summary>
    private bool IsFullOwner =>
        parent is { Copy: null, Root: { Role: not InputRole.Result, Source: SymbolSource.Input } root }
        && _content.Unread == Unread.Full
        && path.State[root].Unread == Unread.Full
        && DoubtOfParent is null;

    /// <summary>The field may tell whether its object has a copy, or may be another way to that copy.</summary>
    private bool DescribesCopies =>
        _field.Type?.Has(TypeTraits.Boolean | TypeTraits.HoldsCopies) == true
        && parent.Copy is null
        && path.State.CopiesIn(parent) is [_, ..] copies
        && (
            _field.Kind == FieldKind.Computed
            || copies.Exists(copy => copy.Range.Contains(Constants.Null))
            || copies.Exists(IsOnlyInferred)
        );

    /// <summary>The path has tested a volatile number at another place, and the two values may have to agree.</summary>
    private bool WasTestedBefore =>
        _field.Kind == FieldKind.Volatile
        && _content[_field] is Symbol { Range.Max: > 1 } earlier
        && earlier.Site != path.Instruction.Site
        && path.Facts.Mentions(earlier);

    public Value Value()
    {
        if (parent.Depth > MaxDepth)
        {
            if (parent.Copy is not null)
                path.Cut();
            return Symbol.Unknown(parent.Doubt ?? Doubt.Merged(path.Site), _field.Type);
        }

        if (_content is { Unread: Unread.Default, Behavior: not Thrown } && KeepsDefault)
            return Fields.Default(path.State, _field.Type);
        if (_field.Owned is { } source && IsFullOwner)
            return Acquiring.Content(path, source, parent, _field);
        if (_field.Type?.Has(TypeTraits.Boolean) == true && parent.Copy is { } owner && parent.Has(TypeTraits.Owner))
            path.State.Flag(owner, CopyFlags.MayBeEmpty);

        var type = _field.Type ?? path.Instruction.Type;
        return new Symbol(SymbolSource.Input, type)
        {
            Range = _field.Range.Intersect(type?.Range ?? Interval.All),
            Parent = parent,
            Field = _field,
            Doubt = FindDoubt(),
            Site = path.Instruction.Site,
        };
    }

    private Doubt? FindDoubt()
    {
        if (parent.Role == InputRole.Captured && path.Instruction.Type?.Has(TypeTraits.Boolean) == true)
            return path.DoubtHere(Remedy.TestOnce.For("the value of a captured variable is not known"));

        var isPreset = _field.Kind == FieldKind.Preset;
        var isFree = _content.Unread != Unread.Default && !isPreset && !DescribesCopies && !WasTestedBefore;

        // An input can be on either side of any constant, except for one such as DateTime.MaxValue.
        var isExtreme = isPreset && _field.Name.Split('.')[^1] is "MinValue" or "MaxValue";
        return DoubtOfParent is not null || isFree
            ? DoubtOfParent
            : new(
                path.Site,
                Remedy.TestOnce.For($"the value of {_field.Words} is not tracked"),
                isPreset && !isExtreme ? DoubtKind.Constant : DoubtKind.NotModeled
            );
    }

    /// <summary>Without an attribute, nothing says that every array in a field is a rented one.</summary>
    private bool IsOnlyInferred(Symbol copy) =>
        path.State[copy].Obligation?.Origin.Source is { IsInferred: true, IsRented: true };
}
