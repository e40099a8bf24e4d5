using System.Collections.Concurrent;
using System.Reflection;

namespace MemTrace.Sanitizer.Testing;

/// <summary>Reads a test's opt-out from its categories. Unlike an attribute of ours, they also compile without the sanitizer.</summary>
internal static class OptOutCategories
{
    private const BindingFlags AllMethods =
        BindingFlags.Public
        | BindingFlags.NonPublic
        | BindingFlags.Instance
        | BindingFlags.Static
        | BindingFlags.FlattenHierarchy;

    private static readonly ConcurrentDictionary<(Type Type, string Method), OptOut> s_cache = new();

    public static OptOut Of(Type? type, string method) =>
        type is null ? OptOut.None : s_cache.GetOrAdd((type, method), static test => Read(test.Type, test.Method));

    private static OptOut Read(Type type, string method)
    {
        List<MemberInfo> members = [.. type.GetMember(method, MemberTypes.Method, AllMethods)];
        for (Type? current = type; current is not null && current != typeof(object); current = current.BaseType)
            members.Add(current);

        List<string> categories =
        [
            .. members
                .SelectMany(member => member.GetCustomAttributesData())
                .Where(attribute =>
                    attribute.AttributeType.Name is "TraitAttribute" or "CategoryAttribute" or "TestCategoryAttribute"
                )
                .SelectMany(attribute => attribute.ConstructorArguments)
                .Select(argument => argument.Value)
                .OfType<string>(),
        ];
        if (categories.Contains("MemTrace.NoAllocation"))
            return OptOut.NoAllocation;
        return categories.Contains("MemTrace.RealPool") ? OptOut.RealPool : OptOut.None;
    }
}
