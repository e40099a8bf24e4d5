using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Flows;

/// <summary>What is known about the rest of the project. It keeps a flow out of code and fields that have nothing to do with copies.</summary>
internal interface IFlowFacts
{
    /// <summary>Some member takes reports, so a length may be an amount.</summary>
    bool HasReports { get; }

    /// <summary>Some member lends bytes, so an argument may be a borrow.</summary>
    bool HasLenders { get; }

    /// <summary>Whether a field may hold a copy, a part of one, or an object that leads to one.</summary>
    bool MayHoldCopies(Field field);

    /// <summary>Whether a load or a call may lead to an amount for the object that it gets, as in <c>Subtract(page.Header.Size)</c>.</summary>
    bool MayMeasureObject(Instruction read);

    bool IsOwned(Field field);

    /// <summary>Whether an object of the type has an owned field for a copy.</summary>
    bool IsOwner(IrType type);

    /// <summary>Whether the members of such a type acquire copies for it.</summary>
    bool FillsItself(IrType type);

    /// <summary>Whether a callee may make copies, or read them from fields.</summary>
    bool HandlesCopies(Callee callee);

    /// <summary>Whether a callee may give such values to its caller.</summary>
    bool MayGive(Callee callee, FlowStart start);

    /// <summary>Whether an instruction matters, with all its operands, whatever values it gets.</summary>
    bool IsEvent(Instruction instruction);

    /// <summary>Whether the body of a callee may do something with this argument.</summary>
    bool MayUse(Callee callee, int argument);
}
