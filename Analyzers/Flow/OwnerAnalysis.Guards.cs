using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>Guard flags, by which a disposal is left early: <c>if (_closed) return;</c>.</summary>
internal sealed partial class OwnerAnalysis
{
    private readonly Dictionary<(ISymbol Member, ISymbol Flag, ISymbol Owned), bool> _leftUndone = new();
    private readonly Dictionary<ISymbol, OwnerSettings> _settings = new(SymbolEqualityComparer.Default);

    /// <summary>
    /// A way out that a guard flag opens: the flag is set wherever the field is discharged, and was set already on this way.
    /// </summary>
    private bool IsExcused(INamedTypeSymbol type, IMethodSymbol method, ISymbol member, State open, State[] closed)
    {
        var source = new GuardFlags(type, member, context.CancellationToken);
        if (source.IsSecondTime(open) || (LastOut.Has(open.Path, isLast: false) && closed.All(exit => LastOut.Has(exit.Path, isLast: true))))
            return true;
        foreach (var flag in BaseTypes(type).Prepend(type).SelectMany(t => t.GetMembers()).OfType<IFieldSymbol>().Where(f => !f.IsStatic && (f.Type.SpecialType is SpecialType.System_Boolean or SpecialType.System_Int32 || f.Type.TypeKind == TypeKind.Enum)))
        {
            var asked = flag.AssociatedSymbol ?? flag;
            var variable = Variable.Of(Value.This, asked);
            if (flag.IsReadOnly && open.FactOf(AsFound(asked)).Truth == true && source.IsSetWhereReported(asked))
                return true;
            var settings = closed[0].Get(variable) is ConstantValue own && closed.All(c => own.Equals(c.Get(variable))) ? [own] : SetWhereOthersDischarge(type, method, flag, member, open);
            if (settings.Any(set => WasSet(open, flag, set) && !(set.Equals(Value.False) ? source.IsForgotten(flag) : IsSetElsewhere(type, method, asked, member, set, open))))
                return true;
        }

        return SettingsOf(member.ContainingType).LeaveEmpty(member, open);
    }

    /// <summary>What other members set a flag to as they discharge the field, <c>_lease.Dispose(); _committed = true;</c>, where the disposal only asks for it and nobody else can set it.</summary>
    private IEnumerable<ConstantValue> SetWhereOthersDischarge(INamedTypeSymbol type, IMethodSymbol disposing, IFieldSymbol flag, ISymbol member, State open)
    {
        var asked = flag.AssociatedSymbol ?? flag;
        var writes = Writes.Of(asked.ContainingType, asked.Name, context.CancellationToken).ToArray();
        if (((asked as IPropertySymbol)?.SetMethod ?? asked).DeclaredAccessibility != Accessibility.Private || !open.Facts.Keys.Any(condition => condition.Contains(AsFound(asked).Equals)) ||
            writes.Any(write => write.IsInitial && MayLeadTo(open, asked, write)))
        {
            return [];
        }

        return type.GetMembers().OfType<IMethodSymbol>()
            .Where(other => other.MethodKind == MethodKind.Ordinary && !SymbolEqualityComparer.Default.Equals(other, disposing) && CalledMembers.NamesIn([other], type, context.CancellationToken) is var names && names.Contains(asked.Name) && names.Contains(CapturedParameters.NameOf(member)))
            .SelectMany(other => ExitsOf(type, other)).Where(exit => IsDischarged(exit, member)).Select(exit => exit.Get(Variable.Of(Value.This, asked))).OfType<ConstantValue>()
            .Where(set => !set.Equals(Value.False) && !set.Equals(Value.Zero) && IsFoundAs(open, asked, flag.Type.SpecialType == SpecialType.System_Boolean ? Value.False : Value.Zero) == false).Distinct();
    }

    /// <summary>Whether the way is one on which the flag was found to be the constant.</summary>
    private static bool? IsFoundAs(State exit, ISymbol flag, ConstantValue constant) =>
        constant.Content is bool truth ? exit.FactOf(AsFound(flag)).Truth is { } found ? found == truth : null : Assumptions.Decide(exit, new TermValue(TermKind.Equal, null, AsFound(flag), constant));

    /// <summary>With what is written there the disposal may take the way: <c>_state = State.Busy;</c> does not lead to <c>if (_state == State.Closed) return;</c>.</summary>
    private bool MayLeadTo(State open, ISymbol flag, Write write) =>
        write.Value is not { } value || write.Node is AssignmentExpressionSyntax { RawKind: not (int)SyntaxKind.SimpleAssignmentExpression } ||
        context.Graphs.ModelOf(value.SyntaxTree).GetConstantValue(value, context.CancellationToken) is not { HasValue: true } constant || IsFoundAs(open, flag, Evaluator.Constant(constant.Value)) != false;

    private OwnerSettings SettingsOf(INamedTypeSymbol type)
    {
        if (!_settings.TryGetValue(type, out var settings))
            _settings.Add(type, settings = new OwnerSettings(context, type));
        return settings;
    }

    private static TermValue AsFound(ISymbol flag) => new(TermKind.Member, flag, Value.This);

    /// <summary>The member found the flag as it is set where the field is discharged.</summary>
    private static bool WasSet(State exit, IFieldSymbol flag, ConstantValue set)
    {
        var before = AsFound(flag.AssociatedSymbol ?? flag);
        return flag.Type.SpecialType == SpecialType.System_Boolean
            ? exit.FactOf(before).Truth == (bool?)set.Content
            : exit.Facts.Keys.Any(condition => condition.Contains(before.Equals)) && Assumptions.Decide(exit, new TermValue(TermKind.Equal, null, before, set)) != false;
    }

    /// <summary>Another member sets the flag without having to do with the field, or leaves the field as it is.</summary>
    private bool IsSetElsewhere(INamedTypeSymbol type, IMethodSymbol method, ISymbol flag, ISymbol member, ConstantValue set, State open)
    {
        var ofDisposal = CalledMembers.From([method], type, context.CancellationToken);
        var methods = type.GetMembers().OfType<IMethodSymbol>().ToArray();
        var called = CalledMembers.From(methods, type, context.CancellationToken);
        var sets = new PrivateCalls(type).WritesOf(CapturedParameters.NameOf(flag)).Where(write => IsSet(write) && MayLeadTo(open, flag, write)).ToArray();

        // Private code that is called does what it does for its callers.
        return methods.Any(other => !SymbolEqualityComparer.Default.Equals(other, method) && other.MethodKind != MethodKind.Constructor && !ofDisposal.Contains(other.Name) &&
            !(other.DeclaredAccessibility == Accessibility.Private && called.Contains(other.Name)) &&
            CalledMembers.Reached([other], type, context.CancellationToken).ToArray() is var sources && sets.Any(write => sources.Any(source => source.Contains(write.Node))) &&
            (sources.Any(source => Mentions(source, member)) ? IsLeftUndone(type, other, flag, member, set) : !IsHelperOfWhoHas(type, other, member)));
    }

    private static bool Mentions(SyntaxNode source, ISymbol member) => source.DescendantTokens().Any(token => token.IsKind(SyntaxKind.IdentifierToken) && token.ValueText == CapturedParameters.NameOf(member));

    private static bool IsSet(Write write) => write.Kind switch
    {
        WriteKind.Assigned => !write.Value.IsKind(SyntaxKind.FalseLiteralExpression),
        WriteKind.ByReference => FlagWrites.Exchanged((ArgumentSyntax)write.Node) is { } value && !FlagWrites.IsDefault(value, null),
        _ => false,
    };

    /// <summary>Others can call a member that only looks at the field and sets the flag: <c>_closed = true; return _batch.Count;</c> Disposing members are judged by themselves.</summary>
    private bool IsLeftUndone(INamedTypeSymbol type, IMethodSymbol other, ISymbol flag, ISymbol member, ConstantValue set)
    {
        if (other.DeclaredAccessibility == Accessibility.Private || other.MethodKind == MethodKind.Destructor || MemberNames.LastPart(other.Name) is "Dispose" or "DisposeAsync" or "DisposeAsyncCore" ||
            set.Equals(Value.Zero))
        {
            return false;
        }

        if (!_leftUndone.TryGetValue((other, flag, member), out var isLeft))
            _leftUndone.Add((other, flag, member), isLeft = ExitsOf(type, other).Any(exit => set.Equals(exit.Get(Variable.Of(Value.This, flag))) && !WasSet(exit, FieldOf(flag), set) && !IsDischarged(exit, member)));
        return isLeft;
    }

    private static IFieldSymbol FieldOf(ISymbol flag) =>
        flag as IFieldSymbol ?? ((IPropertySymbol)flag).BackingField!;

    /// <summary>How the member can return; nothing where it cannot be followed.</summary>
    private List<State> ExitsOf(INamedTypeSymbol type, IMethodSymbol method) =>
        OwnerRun.Of(context, type, method)?.Ask(run => run.Evaluator.HandOutOutputs(run.Frame, run.From(run.Enter()).Normal)) ?? [];

    /// <summary>Private code that a constructor calls, or a member which has to do with the field.</summary>
    private bool IsHelperOfWhoHas(INamedTypeSymbol type, IMethodSymbol helper, ISymbol member) =>
        helper.DeclaredAccessibility == Accessibility.Private && type.GetMembers().OfType<IMethodSymbol>().Any(caller =>
            caller.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax(context.CancellationToken).DescendantTokens().Select(t => t.ValueText).ToArray() is { } names && names.Contains(helper.Name) && (caller.MethodKind == MethodKind.Constructor || names.Contains(CapturedParameters.NameOf(member))));
}
