using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.Loader;

namespace MemTrace.Tests.Heap;

/// <summary>A project without the runtime has the attributes in its own assembly.</summary>
public sealed class CacheClassesTests
{
    [Theory]
    [InlineData("MemTrace.LendsMemoryAttribute", true)]
    [InlineData("MemTrace.TracksMemoryAttribute", true)]
    [InlineData("MemTrace.CountsMemoryAttribute", false)]
    [InlineData("Other.LendsMemoryAttribute", false)]
    public void GeneratedAttribute_MakesACache_ByItsFullName(string name, bool isCache)
    {
        var assembly = new PersistedAssemblyBuilder(new("Tiles"), typeof(object).Assembly);
        ModuleBuilder module = assembly.DefineDynamicModule("Tiles");
        TypeBuilder attribute = module.DefineType(name, TypeAttributes.NotPublic, typeof(Attribute));
        ConstructorBuilder constructor = attribute.DefineDefaultConstructor(MethodAttributes.Public);
        attribute.CreateType();
        TypeBuilder cache = module.DefineType("Cache");
        cache.DefineField("Pages", typeof(byte[][]), FieldAttributes.Public).SetCustomAttribute(new(constructor, []));
        cache.CreateType();
        using var image = new MemoryStream();
        assembly.Save(image);
        image.Position = 0;

        Assert.Equal(
            isCache,
            CacheClasses.Includes(new AssemblyLoadContext(null).LoadFromStream(image).GetType("Cache")!)
        );
    }
}
