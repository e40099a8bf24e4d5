using System.Reflection;

namespace MemTrace;

/// <summary>What the rows of a recount are called: as in the C# source, and not as the compiler has rewritten it.</summary>
internal static class HolderNames
{
    public const string Libraries = "libraries";
    public const string EntryCaches = nameof(EntryCache);
    public const string Copies = nameof(CachedEntries);

    /// <summary>A field that the class inherits from a library is named after the class, which the user knows.</summary>
    public static string OfField(FieldInfo field, Type owner) =>
        $"{OfClass(Assemblies.IsOwn(field.DeclaringType!) ? field.DeclaringType! : owner)}.{OfMember(field.Name)}";

    /// <summary>An async lambda or local function has the name of the method around it.</summary>
    public static string OfAwait(Type stateMachine) =>
        $"await in {OfClass(stateMachine)}.{OfMember(stateMachine.Name)}";

    /// <summary>Whether it is a closure or a state machine. A file-local class has a generated name too, but is not nested.</summary>
    public static bool IsGenerated(Type type) => type.IsNested && type.Name.StartsWith('<');

    // Cache`2 is Cache, and <File>F1A2__Cache is the file-local class Cache.
    private static string OfClass(Type type)
    {
        if (IsGenerated(type))
            return OfClass(type.DeclaringType!);

        string name = type.Name.Split('`')[0];
        return name.StartsWith('<') ? name[(name.LastIndexOf('>') + 1)..].Split("__", 2)[^1] : name;
    }

    // <Items>k__BackingField, <items>P, <Send>d__1, <<Send>b__0>d, and <IStore<T>.Send>d__1 with dots or dashes.
    private static string OfMember(string name)
    {
        string inner = name.TrimStart('<');
        int depth = 0;
        int length = inner
            .TakeWhile(letter =>
                (
                    depth += letter switch
                    {
                        '<' => 1,
                        '>' => -1,
                        _ => 0,
                    }
                ) >= 0
            )
            .Count();
        return inner[..length].Split('.', '-')[^1];
    }
}
