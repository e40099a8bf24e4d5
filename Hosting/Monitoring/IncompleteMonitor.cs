using System.Runtime.CompilerServices;

namespace MemTrace.Hosting;

/// <summary>Notices nodes whose gauges or watched fields could not be read in full.</summary>
internal sealed class IncompleteMonitor(MemoryTrace root, GuardedLogger logger)
{
    private const int MaxLoggedAtOnce = 10;
    private const int MaxNamed = 3;

    // A set that keeps no removed node alive.
    private readonly ConditionalWeakTable<MemoryTrace, object?> _logged = [];

    /// <summary>Names the nodes that are incomplete now, or returns null. Thread-safe.</summary>
    public string? Describe()
    {
        IReadOnlyList<MemoryTrace> nodes = root.FindIncompleteNodes();
        if (nodes.Count == 0)
            return null;

        string names = string.Join(", ", nodes.Take(MaxNamed).Select(node => $"'{node.FullName()}'"));
        string others = nodes.Count > MaxNamed ? $" and {nodes.Count - MaxNamed} more" : "";
        return $"Measured bytes are incomplete at {names}{others}.";
    }

    /// <summary>Logs each node the first time that it is found incomplete.</summary>
    public void LogNewNodes()
    {
        foreach (MemoryTrace node in root.FindIncompleteNodes().Where(IsNew).Take(MaxLoggedAtOnce))
        {
            // A reading may have succeeded meanwhile.
            if (node.FindIncompleteReason() is not { } reason)
                continue;

            _logged.Add(node, null);
            logger.NodeIncomplete(node.FullName(), reason);
        }
    }

    private bool IsNew(MemoryTrace node) => !_logged.TryGetValue(node, out _);
}
