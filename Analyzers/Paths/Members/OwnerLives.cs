using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Paths.Members;

/// <summary>Builds the function whose paths are the lives of an owner: any constructor, any few members, and any disposal.</summary>
internal sealed class OwnerLives
{
    private const int MaxMembers = 16;

    private readonly INamedTypeSymbol _type;
    private readonly LoweringContext _context;
    private readonly OwnerDisposal _owner;
    private readonly List<Field> _fields;
    private readonly EntryBuilder _code;

    public OwnerLives(INamedTypeSymbol type, MemberChecks checks)
    {
        (_type, _context, _owner) = (type, checks.Context, new(type, checks, []));
        _fields = _context.Fields.OwnedBy(type).ConvertAll(field => _context.Fields.Of(field));
        _code = new(_context)
        {
            Site = SourceSite.Of(type),
            IsSetting = IsSetting,
            IsRequired = IsRequired,
        };
    }

    /// <summary>The lives with up to that many calls between the constructor and the disposal. Null if there are too many.</summary>
    public Function? Build(int calls)
    {
        var members = calls == 0 ? [] : _owner.Methods.FindAll(IsStepOfLife);
        if (members.Count > MaxMembers || _type.IsPrivateCode())
            return null;

        var self = _code.Owner(_type, InputRole.NewThis);
        var constructors = _type.InstanceConstructors.Where(constructor =>
            !constructor.IsImplicitlyDeclared || constructor.Parameters.IsEmpty
        );
        CallOneOf(constructors, self, isOptional: false);
        for (var i = 0; i < calls; i++)
            CallOneOf(members, self, isOptional: true);

        var endings =
            _owner.Disposals.Count > 0
                ? _owner.Disposals
                : _owner.Methods.FindAll(method => method.EndsOwner(_context));
        foreach (var ending in endings.Where(HasBody))
        {
            _code.If(_code.Emit(OpCode.Input, []), () =>
            {
                _owner.End(_code, self, [ending], _fields);
                _code.Do(OpCode.Return, [self]);
            });
        }

        return _code.Build($"the lives of {_type.Name}");
    }

    private static bool IsOfConstructor(IParameterSymbol parameter) =>
        parameter.ContainingSymbol is IMethodSymbol { MethodKind: MethodKind.Constructor };

    /// <summary>A life starts with the arguments that the constructor asks for. Null is one only where it is declared or optional.</summary>
    private static bool IsRequired(IParameterSymbol parameter) =>
        IsOfConstructor(parameter)
        && parameter
            is { Type.IsReferenceType: true, NullableAnnotation: not NullableAnnotation.Annotated, IsOptional: false };

    /// <summary>A flag, or a number from which the disposal counts down, may be meant to take only some values.</summary>
    private bool IsSetting(IParameterSymbol parameter) =>
        IsOfConstructor(parameter)
        && (
            parameter.Type.SpecialType == SpecialType.System_Boolean
            || (IsSystem(parameter.Type) && _owner.Disposals.Exists(Counts))
        );

    private bool HasBody(IMethodSymbol method) => _context.Callees.Lower(method) is not null;

    private bool IsStepOfLife(IMethodSymbol method)
    {
        var isForUsers =
            method.DeclaredAccessibility >= Accessibility.Internal || !method.ExplicitInterfaceImplementations.IsEmpty;
        return isForUsers && !method.IsImplicitlyDeclared && !method.EndsOwner(_context) && MayChangeState(method);
    }

    private void CallOneOf(IEnumerable<IMethodSymbol> methods, int self, bool isOptional)
    {
        var done = new Label();
        foreach (var method in methods.Where(HasBody))
        {
            _code.If(_code.Emit(OpCode.Input, []), () =>
            {
                if (isOptional)
                    DoubtUseOf(method);
                var result = _code.Call(method, self);
                _code.Do(OpCode.Check, [self, result], isOptional ? Boundary.Idle : Boundary.Constructed);
                _code.Jump(done);
            });
        }

        if (!isOptional)
            _code.Do(OpCode.Stop, []);
        _code.Mark(done);
    }

    /// <summary>Some members come with a duty for their caller. A life that ignores it proves no fault.</summary>
    private void DoubtUseOf(IMethodSymbol method)
    {
        var skipsOwnedFields = _fields.Count > 0 && !_fields.Exists(_context.Callees.Of(method, method).MayAccess);
        if (skipsOwnedFields && Counts(method))
            _code.Doubt(Remedy.ClearField.For("the member may be correct only together with a call of another one"));
    }

    /// <summary>A member that counts, such as <c>AddReference</c>, may need a matching call that a short history lacks.</summary>
    private bool Counts(IMethodSymbol method) =>
        _context.Callees.Lower(method) is { } member
        && CallTree.Contains(member.Body, instruction => instruction.Op == OpCode.Add);

    /// <summary>Whether a member names a field that can change. Any other member cannot matter to a history.</summary>
    private bool MayChangeState(IMethodSymbol method)
    {
        var callee = _context.Callees.Of(method, method);
        var fields = _type.MembersWithInherited().OfType<IFieldSymbol>().Select(field => _context.Fields.Of(field));
        return !SymbolFacts.Same(method.ContainingType, _type)
            || callee.MayUseItsObject
            || fields.Where(CanChange).Any(callee.MayAccess);

        // The collections are types of the .NET libraries.
        static bool CanChange(Field field) =>
            field is { Kind: not FieldKind.ReadOnly } or { Owned: not null }
            || field.Type?.Has(TypeTraits.Library) == true;
    }
}
