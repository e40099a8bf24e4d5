namespace MemTrace.Tool.Tests.Recounting;

/// <summary>The count at one moment, beside what a walk of the objects allows.</summary>
/// <param name="Behavior">The last step, and what can be seen of it apart from counts.</param>
/// <param name="Counted">The sum of all accounts.</param>
/// <param name="Least">The bytes in fields, and those that waiting calls still use.</param>
/// <param name="Most">All bytes that fields and waiting calls keep, with their overhead.</param>
/// <param name="HasNegativeAccount">An update went to the wrong account, even if the sum is right.</param>
internal sealed record Reading(string Behavior, long Counted, long Least, long Most, bool HasNegativeAccount)
{
    public bool IsTooHighOrNegative => Counted > Most || HasNegativeAccount;

    public bool Drifts => Counted < Least || IsTooHighOrNegative;

    public override string ToString() =>
        $"after {Behavior}: counted {Counted}, held {Least} to {Most}{(HasNegativeAccount ? ", an account is negative" : "")}";
}
