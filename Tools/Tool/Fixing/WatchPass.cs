using MemTrace.Tool.Fixing.Registering;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Fixing;

/// <summary>Watches the fields of warnings. A watch changes no other verdict, so one check after all edits is enough.</summary>
internal sealed class WatchPass(SolutionEdits edits)
{
    /// <summary>Each field that was tried, with what to say if its warning stays. None is tried twice.</summary>
    public Dictionary<WatchedField, string> Tried { get; } = [];

    /// <summary>Returns the same solution if no field could be watched.</summary>
    public Task<Solution> RunAsync(Solution solution, List<WatchedField> fields)
    {
        fields.ForEach(field => Tried[field] = "its warning stays with the watch. Review the new call.");
        return new Registrations(edits).WatchAsync(solution, fields, (field, reason) => Tried[field] = reason);
    }
}
