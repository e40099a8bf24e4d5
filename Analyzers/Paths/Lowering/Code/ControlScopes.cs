using MemTrace.Analyzers.Paths.Ir;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Paths.Lowering;

/// <summary>Routes jumps through <c>finally</c> blocks. Such a block is lowered once for each place that is jumped to.</summary>
internal sealed class ControlScopes(BodyBuilder code)
{
    private readonly Dictionary<ISymbol, Label> _labels = new(SymbolEqualityComparer.Default);
    private readonly Dictionary<Label, int> _depths = [];
    private readonly Stack<List<(Label Target, Label Detour)>> _scopes = [];

    public Label Exit { get; } = new();

    /// <summary>Declares a jump target in the current scope.</summary>
    public Label Declare(ILabelSymbol symbol)
    {
        var label = _labels[symbol] = new();
        _depths[label] = _scopes.Count;
        return label;
    }

    public Label LabelOf(ILabelSymbol symbol) => _labels[symbol];

    public void JumpTo(Label target)
    {
        if (_scopes.Count > (_depths.TryGetValue(target, out var depth) ? depth : 0))
        {
            var exits = _scopes.Peek();
            if (!exits.Exists(exit => exit.Target == target))
                exits.Add((target, new()));
            target = exits.Find(exit => exit.Target == target).Detour;
        }

        code.Jump(target);
    }

    /// <param name="body">The protected code.</param>
    /// <param name="cleanup">What runs on every way out of it.</param>
    /// <param name="written">The <c>finally</c> block, if the author wrote one.</param>
    public void Protect(Action body, Action cleanup, Site? written = null)
    {
        var exits = new List<(Label Target, Label Detour)>();
        _scopes.Push(exits);
        code.Try(
            body,
            exception =>
            {
                _scopes.Pop();
                Clean();
                code.Do(OpCode.Unwind, [exception], written);
                foreach (var (target, detour) in exits)
                {
                    code.Mark(detour);
                    Clean();
                    JumpTo(target);
                }
            },
            isWritten: written is not null
        );
        Clean();

        void Clean()
        {
            var outer = code.Region;
            code.Region = outer with { Finally = written ?? outer.Finally };
            cleanup();
            code.Region = outer;
        }
    }
}
