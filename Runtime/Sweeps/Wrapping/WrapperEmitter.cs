using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>Writes the class whose objects stand for those of an interface, an abstract class or a delegate type.</summary>
/// <remarks><see cref="DispatchProxy"/> can neither pass a span, nor derive from <see cref="Stream"/>.</remarks>
[RequiresDynamicCode(NeedsDynamicCode)]
[RequiresUnreferencedCode(NeedsDynamicCode)]
internal static class WrapperEmitter
{
    public const string NeedsDynamicCode = "A sweep generates classes that stand for the wrapped objects.";
    public const string OutsideField = "Outside";
    public const string WrapperField = "Wrapper";

    private const string Name = "MemTrace.Wrappers";
    private const BindingFlags Members = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    private static readonly ConditionalWeakTable<Type, Type> s_classes = [];

    public static Type ClassFor(Type type) => s_classes.GetValue(type, Emit);

    public static bool HasWritten(Type type) => type.Namespace == Name;

    private static Type Emit(Type type)
    {
        bool isDelegate = type.IsSubclassOf(typeof(Delegate));
        Type[] interfaces = type.IsInterface ? [type, .. type.GetInterfaces()] : [];
        MethodInfo[] methods = isDelegate
            ? [type.GetMethod(nameof(Action.Invoke))!]
            : [.. interfaces.DefaultIfEmpty(type).SelectMany(one => one.GetMethods(Members)).Where(IsForwarded)];

        TypeBuilder standIn = DefineModule([type, typeof(Wrapper), .. methods.SelectMany(TypesIn)])
            .DefineType(
                $"{Name}.{HolderNames.OfClass(type)}",
                TypeAttributes.Sealed,
                type.IsInterface || isDelegate ? typeof(object) : type,
                interfaces
            );
        FieldInfo outside = standIn.DefineField(OutsideField, type, FieldAttributes.Public);
        FieldInfo wrapper = standIn.DefineField(WrapperField, typeof(Wrapper), FieldAttributes.Public);

        // The first is never called, but the base class may have no default one. Only the wrapped object may finalize its state.
        standIn
            .DefineConstructor(MethodAttributes.Private, CallingConventions.Standard, [])
            .GetILGenerator()
            .Emit(OpCodes.Ret);
        if (standIn.BaseType != typeof(object))
            standIn
                .DefineMethod("Finalize", MethodAttributes.Family | MethodAttributes.Virtual)
                .GetILGenerator()
                .Emit(OpCodes.Ret);

        foreach (MethodInfo method in methods)
        {
            MethodBuilder body = Declare(
                standIn,
                isDelegate ? method.Name : $"{method.DeclaringType}.{method.Name}",
                method
            );
            if (!isDelegate)
                standIn.DefineMethodOverride(body, method);
            new ForwardingEmitter(body, method, outside, wrapper).Emit($"{HolderNames.OfClass(type)}.{method.Name}");
        }

        return standIn.CreateType();
    }

    private static bool IsForwarded(MethodInfo method) =>
        method is { IsVirtual: true, IsFinal: false, Name: not "Finalize" }
        && method.DeclaringType != typeof(object)
        && (method.IsAbstract || !(method.IsAssembly || method.IsFamilyAndAssembly || RepeatsReads(method)));

    // The base class's own loop runs on the stand-in, so that a read in the middle can fail.
    private static bool RepeatsReads(MethodInfo method) =>
        method is { Name: "CopyTo" or "CopyToAsync", DeclaringType.Namespace: "System.IO" or "System.IO.Pipelines" };

    private static IEnumerable<Type> TypesIn(MethodInfo method) =>
        [method.DeclaringType!, method.ReturnType, .. method.GetParameters().Select(one => one.ParameterType)];

    private static IEnumerable<Assembly> AssembliesOf(Type type) =>
        type.GetElementType() is { } element
            ? AssembliesOf(element)
            : type.GenericTypeArguments.SelectMany(AssembliesOf).Append(type.Assembly);

    // The types may be internal, and the methods protected.
    private static ModuleBuilder DefineModule(Type[] usedTypes)
    {
        var assembly = AssemblyBuilder.DefineDynamicAssembly(new(Name), AssemblyBuilderAccess.RunAndCollect);
        ConstructorInfo access = typeof(IgnoresAccessChecksToAttribute).GetConstructors()[0];
        foreach (Assembly used in usedTypes.SelectMany(AssembliesOf).Distinct())
            assembly.SetCustomAttribute(new(access, [used.GetName().Name]));
        return assembly.DefineDynamicModule(Name);
    }

    private static MethodBuilder Declare(TypeBuilder standIn, string name, MethodInfo method)
    {
        MethodBuilder body = standIn.DefineMethod(
            name,
            MethodAttributes.Public | MethodAttributes.Virtual | MethodAttributes.NewSlot
        );
        Type[] generics = method.GetGenericArguments();
        GenericTypeParameterBuilder[] copies = generics is []
            ? []
            : body.DefineGenericParameters([.. generics.Select(one => one.Name)]);
        foreach ((GenericTypeParameterBuilder copy, Type original) in copies.Zip(generics))
        {
            copy.SetGenericParameterAttributes(original.GenericParameterAttributes);
            copy.SetInterfaceConstraints([.. original.GetGenericParameterConstraints().Select(Close)]);
        }

        ParameterInfo[] parameters = method.GetParameters();
        body.SetSignature(
            method.ReturnType,
            method.ReturnParameter.GetRequiredCustomModifiers(),
            method.ReturnParameter.GetOptionalCustomModifiers(),
            [.. parameters.Select(one => one.ParameterType)],
            [.. parameters.Select(one => one.GetRequiredCustomModifiers())],
            [.. parameters.Select(one => one.GetOptionalCustomModifiers())]
        );
        return body;

        // A constraint can name a type parameter of the wrapped type, which the stand-in does not have.
        Type Close(Type type) =>
            type.IsGenericTypeParameter ? method.DeclaringType!.GenericTypeArguments[type.GenericParameterPosition]
            : type.IsGenericType
                ? type.GetGenericTypeDefinition().MakeGenericType([.. type.GetGenericArguments().Select(Close)])
            : type;
    }
}
