[assembly: global::MemTrace.Sanitizer.Generated.Xunit3Hook]

namespace MemTrace.Sanitizer.Generated
{
    using global::System.Reflection;
    using global::Xunit.v3;

    internal sealed class Xunit3HookAttribute : BeforeAfterTestAttribute
    {
        public override void Before(MethodInfo method, IXunitTest test) =>
            Checker.BeginTest(method.ReflectedType, method.Name);

        public override void After(MethodInfo method, IXunitTest test) =>
            Checker.EndTest(method.ReflectedType, method.Name, failed: null);
    }
}
