using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Rules;

/// <summary>The advice that ends a message of MT5001. <c>docs/contributing/remedies.md</c> has the same table.</summary>
internal static class Remedies
{
    public static string For(Remedy remedy) =>
        remedy switch
        {
            Remedy.ReportBug => "Report this as a bug in MemTrace, with the code of the member",
            Remedy.AddTracks => "Add [TracksMemory] to the member, so that its callers are checked",
            Remedy.AddLends => "Add [LendsMemory] to the member, so that all its callers are checked",
            Remedy.SplitMember => "Move the code that handles the copy to a smaller member",
            Remedy.OwnParameter =>
                "Add [OwnsMemory] to the parameter of the virtual member, or release the copy in the caller",
            Remedy.OwnField => "Add [OwnsMemory] to the field that must release the copy, and release it in Dispose",
            Remedy.CallBeforeTry => "Call the member before the try block, and await its task inside",
            Remedy.DisposeOwner => "Dispose the object on every path, also before it is replaced or removed",
            Remedy.MeasureField =>
                "Keep the copies in a collection that a counter measures, or add [OwnsMemory] to the field",
            Remedy.MoveCounter =>
                "Keep the counter in the class that has the collection, and change both in the same member",
            Remedy.ShareSize =>
                "Compute the size of an element in one method, and use that wherever the counter changes",
            Remedy.CountOnce =>
                "Annotate only one of the counters, or put both updates in a method with [ReportsMemory]",
            Remedy.CountAtOnce => "Add the size of an element directly after its insertion",
            Remedy.ReportWhen => "Put the test and the addition in one method with [ReportsMemory(When = true)]",
            Remedy.Recount => "Subtract the old size before the change, and add the new size after it",
            Remedy.KeepAmount => "Keep the size of each copy in a variable, add that, and subtract the same variable",
            Remedy.ClearField =>
                "Release a copy exactly where it leaves its field or collection, and test the field itself in place of any flag",
            Remedy.UseOneReader => "Give the channel one reader, and a callback for the elements that it drops",
            Remedy.AwaitFirst =>
                "Await the task or finish the sequence before the release, or let that code release the copy",
            Remedy.CallDirectly => "Call the method directly, or put the attribute on a delegate type of your own",
            Remedy.AnnotateCallee =>
                "Say what the callee does with [OwnsMemory], [ReportsMemory] or [ReleasesMemory], in an annotation file if you cannot edit it",
            Remedy.TestOnce =>
                "Test the condition once, keep the result in a local variable, and use that wherever the copy is handled",
            Remedy.TakeElement =>
                "Take the copy out of the collection into a local variable, and count and release that variable",
            Remedy.UseVariable => "Count and release the copy through the variable that first holds it",
            Remedy.LookUpKey => "Look the key up directly before the insertion, and subtract the element that is there",
            Remedy.LookUpElement => "Find the stored element first, and remove and subtract that one",
            Remedy.HandleRefusal => "Test the result of the write, and release the copy if it is refused",
            Remedy.DrainChannel => "Complete the channel in Dispose, and release the elements that are left",
            Remedy.ChangeBoth => "Subtract each element where it leaves, and add each one where it enters",
            Remedy.CopyBorrow => "Keep a copy and count it, or keep only the key and read the cache again",
            Remedy.SplitCollection => "Keep the elements that are not counted in a collection of their own",
            _ => throw new ArgumentOutOfRangeException(nameof(remedy)),
        };
}
