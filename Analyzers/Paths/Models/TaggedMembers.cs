namespace MemTrace.Analyzers.Paths.Models;

/// <summary>The members that the rows of one tag name. Most tags use only one of the three forms, and an empty set costs no lookup.</summary>
internal sealed class TaggedMembers
{
    private readonly HashSet<string> _wholeTypes = [];
    private readonly HashSet<string> _inAnyType = [];
    private readonly HashSet<(string Type, string Member)> _members = [];

    /// <summary>Either name may be <c>*</c>.</summary>
    public void Add(string type, string member)
    {
        if (member == "*")
            _wholeTypes.Add(type);
        else if (type == "*")
            _inAnyType.Add(member);
        else
            _members.Add((type, member));
    }

    public bool Contains(string type, string member) =>
        _wholeTypes.Contains(type) || _inAnyType.Contains(member) || _members.Contains((type, member));
}
