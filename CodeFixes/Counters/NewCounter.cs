using MemTrace.Analyzers.Contracts;
using MemTrace.CodeFixes.Collections;
using MemTrace.CodeFixes.Contracts;
using MemTrace.CodeFixes.Editing;
using MemTrace.CodeFixes.Watching;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Counters;

/// <summary>A <c>[CountsMemory]</c> field that a fix declares, with a public property and a gauge that read it.</summary>
internal sealed class NewCounter
{
    private readonly Fault _fault;
    private readonly ISymbol _holder;
    private readonly string _property;
    private readonly CounterGauge? _gauge;

    private NewCounter(Fault fault, ISymbol holder, string stem, bool isAtomic)
    {
        (_fault, _holder) = (fault, holder);

        // A prefix such as '_' or 's_' belongs to the field only.
        var prefix = stem.IndexOf('_') is var end and <= 1 ? end + 1 : 0;
        var name = stem.Substring(prefix) + "Bytes";
        var field =
            prefix > 0 || char.IsLower(name[0])
                ? stem + "Bytes"
                : $"_{char.ToLowerInvariant(name[0])}{name.Substring(1)}";
        field = NewMembers.FreeName(fault, field);
        _property = NewMembers.FreeName(fault, char.ToUpperInvariant(name[0]) + name.Substring(1));
        _gauge = CounterGauge.For(fault, holder, _property);
        Account = new(Accounts.NameOfCounter(field), field, isAtomic ? Accounts.NameOfInterlocked(fault) : null)
        {
            IsNew = true,
            Prelude = _gauge?.Prelude,
        };
    }

    public CounterAccount Account { get; }

    /// <summary>What protects the changes of a plain collection also protects its counter.</summary>
    public static NewCounter? ForFields(Fault fault, List<ISymbol> fields)
    {
        var changes = fields.SelectMany(fault.ChangesOf).ToList();
        var locks = changes.Select(change => Accounts.LockAround(change.Node)).Distinct().ToList();
        var isProtected = locks is [not null] || (locks is [null] && !changes.Exists(MayOverlap));
        var subtractsLate = changes.Exists(change => new RemovedElement(fault, change).LateUses.Count > 0);
        return CanDeclare(fault)
            ? new(fault, fields[0], fields[0].Name, isAtomic: !isProtected || subtractsLate)
            : null;

        // Asynchronous calls can share a single value without any protection.
        bool MayOverlap(CollectionChange change) =>
            change.IsShared
            || (change.IsOfSingleValue && fault.Type.DescendantNodes().OfType<AwaitExpressionSyntax>().Any());
    }

    /// <summary>Calls of an asynchronous member may overlap.</summary>
    public static NewCounter? ForCallsOf(Fault fault, ISymbol member) =>
        CanDeclare(fault) ? new(fault, member, "_inFlight", isAtomic: true) : null;

    public SourceEdit Declare(SourceEdit edit)
    {
        var type = _holder.IsStatic ? "static long" : "long";
        var declaration = $"{type} {Account.Target}";
        if (_fault.NodeAt(_holder.Locations[0])?.FirstAncestorOrSelf<FieldDeclarationSyntax>() is { } above)
            edit.AddField(above, MemoryAttributeKind.Counts, MemoryPortion.All, declaration);
        else
            edit.AddField(
                (ClassDeclarationSyntax)_fault.Type,
                MemoryAttributeKind.Counts,
                MemoryPortion.All,
                declaration
            );

        if (!_fault.Source.Model.Compilation.Assembly.HasMemoryAttributes())
            edit.Flaw ??=
                $"a new counter needs [CountsMemory]. Add the package MemTrace.Analyzers to {_fault.Source.Document.Project.AssemblyName}.";
        edit.HasUnreadCounter = _gauge is null;
        _gauge?.Declare(edit);

        // A metric reads the property from any thread, and takes no lock.
        return edit.AddAfterFields(
            _fault,
            $"/// <summary>The bytes that {(_holder is IMethodSymbol ? "running calls hold" : $"<c>{_holder.Name}</c> holds")}.</summary>",
            $"public {type} {_property} => {Accounts.NameOfInterlocked(_fault)}.Read(ref {Account.Target});"
        );
    }

    /// <summary>A new field would take part in the equality of a record or a struct.</summary>
    private static bool CanDeclare(Fault fault) => fault.Type is ClassDeclarationSyntax;
}
