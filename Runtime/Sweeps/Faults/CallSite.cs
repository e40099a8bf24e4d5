using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using System.Reflection;

namespace MemTrace;

/// <summary>The place of a wrapped call.</summary>
/// <param name="Caller">The nearest method of the program, with its line if that is known.</param>
/// <param name="Instruction">The call itself. It may be inside .NET, or have no line.</param>
internal sealed record CallSite(string Caller, (MethodBase? Method, int Offset) Instruction)
{
    [RequiresUnreferencedCode(WrapperEmitter.NeedsDynamicCode)]
    public static CallSite Capture()
    {
        (StackFrame Frame, MethodBase Method, Type Type)[] callers =
        [
            .. from frame in new StackTrace(fNeedFileInfo: true).GetFrames()
            let method = frame.GetMethod()
            where
                method?.DeclaringType is { Assembly: { IsDynamic: false } assembly }
                && assembly != typeof(CallSite).Assembly
            select (frame, method, method.DeclaringType!),
        ];
        if (callers is not [var direct, ..])
            return new("an unknown place", default);

        (StackFrame own, MethodBase member, Type type) = callers.FirstOrDefault(
            one => Assemblies.IsOwn(one.Type),
            direct
        );
        bool isStateMachine = HolderNames.IsGenerated(type) && member.Name == "MoveNext";
        string name = HolderNames.OfMethod(type, isStateMachine ? type.Name : member.Name);
        string line = own.GetFileName() is { } file ? $" ({Path.GetFileName(file)}:{own.GetFileLineNumber()})" : "";
        return new(name + line, (direct.Method, direct.Frame.GetILOffset()));
    }
}
