namespace MemTrace.Analyzers.Contracts.Gate;

/// <summary>Names and their roles while they are collected; not thread-safe, never shared before it is complete.</summary>
internal sealed class NameRoles
{
    private readonly Dictionary<string, MentionRole> _names = new(StringComparer.Ordinal);
    private readonly Dictionary<char, MentionRole> _characters = [];

    /// <summary>Roles of something that any body may use without any trace in its text.</summary>
    public MentionRole Everywhere { get; private set; }

    /// <summary>Adds a name; true when that changed anything.</summary>
    public bool Add(string name, MentionRole role)
    {
        _names.TryGetValue(name, out var known);
        _names[name] = known | role;
        return (known | role) != known;
    }

    /// <summary>Adds a member with all the ways in which it can be used without its name.</summary>
    public bool AddMember(string name, MentionRole role, bool isConstructor = false)
    {
        var changed = Add(name, role);
        if (isConstructor)
            changed |= Add("base", role);
        // What releases a copy or takes it over matters only where one comes from.
        if ((role & MentionRole.Copy) == 0)
            return changed;
        if (isConstructor)
            changed |= Add("new", role);
        return changed | AddImplicitUses(name, role);
    }

    /// <summary>Adds the ways in which a member can be used without its name; true when that changed anything.</summary>
    public bool AddImplicitUses(string name, MentionRole role)
    {
        var changed = false;
        foreach (var use in ImplicitUses.Of(name))
        {
            if (use == ImplicitUses.Everywhere)
            {
                changed |= (Everywhere | role) != Everywhere;
                Everywhere |= role;
            }
            else if (use.Length == 1)
            {
                changed |= Add(use[0], role);
            }
            else
            {
                changed |= Add(use, role);
            }
        }

        return changed;
    }

    /// <summary>Adds all names and roles of the other set; true when that changed anything.</summary>
    public bool UnionWith(NameRoles other)
    {
        var changed = (Everywhere | other.Everywhere) != Everywhere;
        Everywhere |= other.Everywhere;
        foreach (var pair in other._names)
            changed |= Add(pair.Key, pair.Value);
        foreach (var pair in other._characters)
            changed |= Add(pair.Key, pair.Value);
        return changed;
    }

    public NameTable ToTable() => new(_names, _characters);

    /// <summary>A string that differs if a name or a role differs.</summary>
    public string ToKey() => $"({Everywhere};{string.Concat(_names)};{string.Concat(_characters)})";

    private bool Add(char character, MentionRole role)
    {
        _characters.TryGetValue(character, out var known);
        _characters[character] = known | role;
        return (known | role) != known;
    }
}
