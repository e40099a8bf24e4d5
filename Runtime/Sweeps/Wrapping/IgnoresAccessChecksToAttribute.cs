namespace System.Runtime.CompilerServices;

/// <summary>Lets an assembly use the internal members of another. The runtime knows it by name, and no library declares it.</summary>
[AttributeUsage(AttributeTargets.Assembly, AllowMultiple = true)]
internal sealed class IgnoresAccessChecksToAttribute(string assemblyName) : Attribute
{
    public string AssemblyName => assemblyName;
}
