[assembly: global::MemTrace.Sanitizer.Generated.Xunit2Hook]

namespace MemTrace.Sanitizer.Generated
{
    using global::System.Reflection;

    [global::System.AttributeUsage(global::System.AttributeTargets.Assembly)]
    internal sealed class Xunit2HookAttribute : global::Xunit.Sdk.BeforeAfterTestAttribute
    {
        public override void Before(MethodInfo method) => Checker.BeginTest(method.ReflectedType, method.Name);

        public override void After(MethodInfo method) =>
            Checker.EndTest(method.ReflectedType, method.Name, failed: null);
    }
}
