using System.CommandLine;

namespace MemTrace.Tool.Commands;

/// <summary>An option without a value. A plain one would take a following <c>true</c> or <c>false</c> for its value.</summary>
internal sealed class FlagOption : Option<bool>
{
    public FlagOption(string name, string description)
        : base(name) => (Description, Arity) = (description, ArgumentArity.Zero);
}
