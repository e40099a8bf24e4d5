[assembly: global::MemTrace.Sanitizer.Generated.NUnitHook]

namespace MemTrace.Sanitizer.Generated
{
    using global::NUnit.Framework;
    using global::NUnit.Framework.Interfaces;

    internal sealed class NUnitHookAttribute : global::System.Attribute, ITestAction
    {
        public ActionTargets Targets => ActionTargets.Test;

        public void BeforeTest(ITest test) => Checker.BeginTest(test.TypeInfo?.Type, test.MethodName);

        public void AfterTest(ITest test) =>
            Checker.EndTest(
                test.TypeInfo?.Type,
                test.MethodName,
                TestContext.CurrentContext.Result.Outcome.Status == TestStatus.Failed
            );
    }
}
