using System.Text.RegularExpressions;

namespace MemTrace.Analyzers.Rules;

/// <summary>What lets a check succeed, for each reason of MT5001. The page of that rule has the same table.</summary>
/// <remarks>It only completes a message. No verdict depends on the words of a reason.</remarks>
internal static class Remedies
{
    /// <summary>The first row with a phrase of the reason applies, so general phrases come last.</summary>
    public static readonly (string Advice, string[] Phrases)[] Rows =
    [
        ("Report this as a bug in MemTrace, with the code of the member", ["the analysis failed with"]),
        (
            "Add [TracksMemory] to the member, so that its callers are checked",
            ["callers that are out of sight", "the caller may have its bytes released"]
        ),
        ("Add [LendsMemory] to the member, so that all its callers are checked", ["lent to callers"]),
        (
            "Move the code that handles the copy to a smaller member",
            [
                "too many paths",
                "too large",
                "nested too deeply",
                "too many steps",
                "the path that",
                "no path ",
                "two elements or iterations",
                "chain of owners",
            ]
        ),
        (
            "Add [OwnsMemory] to the parameter of the virtual member, or release the copy in the caller",
            ["only some implementations"]
        ),
        (
            "Add [OwnsMemory] to the field that must release the copy, and release it in Dispose",
            [
                "is stored in",
                "an owned field may lead",
                "stores it elsewhere",
                "stays in a parameter",
                "has no disposal",
                "how long the object",
            ]
        ),
        ("Call the member before the try block, and await its task inside", ["may fail before or after"]),
        ("Dispose the object on every path, also before it is replaced or removed", ["is not disposed"]),
        (
            "Keep the copies in a collection that a counter measures, or add [OwnsMemory] to the field",
            ["stays counted", "stay counted", "no counter measures"]
        ),
        (
            "Keep the counter in the class that has the collection, and change both in the same member",
            [
                "measures no collection",
                "caller in another type",
                "bytes in flight",
                "moves between owners",
                "elements of an array",
                "removed collection is empty",
                "other paths clear",
            ]
        ),
        (
            "Compute the size of an element in one method, and use that wherever the counter changes",
            ["the size of the element", "disagree about the size", "matches no element", "a setting turns"]
        ),
        (
            "Annotate only one of the counters, or put both updates in a method with [ReportsMemory]",
            ["in more than one place", "several shares"]
        ),
        (
            "Keep the bytes counted until the task ends, and subtract them in a finally block",
            ["nothing is known to count"]
        ),
        ("Add the size of an element directly after its insertion", ["only after other code"]),
        ("Put the test and the addition in one method with [ReportsMemory(When = true)]", ["compared with a limit"]),
        (
            "Subtract the old size before the change, and add the new size after it",
            ["size changes", "length changes", "entries are changed", "add and remove bytes", "two of its lengths"]
        ),
        (
            "Keep the size of each copy in a variable, add that, and subtract the same variable",
            [
                "subtract",
                "running total",
                "may be its size",
                "longer than its source",
                "reported as a number",
                "size is used as",
                "size of a slice",
            ]
        ),
        (
            "Release a copy exactly where it leaves its field or collection, and test the field itself in place of any flag",
            [
                "state of its owner",
                "who calls this member",
                "field holds at each call",
                "may have been empty",
                "one of its flags",
                "owner is configured",
                "matching call",
                "give the buffer to its caller",
                "meant for use after",
                "after its release, and",
                "may not release it",
                "call empties it",
                "take it out of its owner",
                "take its copy back",
                "holds a copy",
            ]
        ),
        (
            "Give the channel one reader, and a callback for the elements that it drops",
            ["channel", "a reader that was started"]
        ),
        (
            "Await the task or finish the sequence before the release, or let that code release the copy",
            [
                "task or callback",
                "runs later",
                "lazy sequence",
                "state of a task",
                "completed by other code",
                "other threads",
            ]
        ),
        (
            "Call the method directly, or put the attribute on a delegate type of your own",
            ["delegate", "handlers of an event"]
        ),
        (
            "Say what the callee does with [OwnsMemory], [ReportsMemory] or [ReleasesMemory], in an annotation file if you cannot edit it",
            ["is not followed", "may keep it", "may dispose it", "may call an override", "can throw"]
        ),
        (
            "Test the condition once, keep the result in a local variable, and use that wherever the copy is handled",
            [
                "same answer as before",
                "depend on an earlier one",
                "tested later",
                "possible results",
                "pool decides",
                "limit of its type",
                "captured variable",
                "the value of",
                "type tests",
                "the type of",
                "type that is tested",
                "the original",
            ]
        ),
        (
            "Take the copy out of the collection into a local variable, and report and release that variable",
            ["element", "index", "key", "order after a sort", "priorities", "minimum, maximum"]
        ),
        (
            "Report and release the copy through the variable that first holds it",
            [
                "no model",
                "not supported",
                "not tracked",
                "same object",
                "compared by value",
                "through a view",
                "through a reference",
                "several dimensions",
                "a filter runs",
            ]
        ),
    ];

    public static string For(string reason) => Find(reason) ?? Rows[Rows.Length - 1].Advice;

    /// <summary>Null if no row has a phrase of the reason. The user's names, which are in quotes, do not count.</summary>
    public static string? Find(string reason)
    {
        var words = Regex.Replace(reason, @"(?<!\w)'[^']*'", "");
        return Array.Find(Rows, row => row.Phrases.Any(words.Contains)).Advice;
    }
}
