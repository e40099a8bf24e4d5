namespace MemTrace.Sanitizer.Generated
{
    using global::System;
    using global::Microsoft.VisualStudio.TestTools.UnitTesting;

    [TestClass]
    public sealed class MSTestHook
    {
        [GlobalTestInitialize]
        public static void Before(TestContext test) => Checker.BeginTest(ClassOf(test), test.TestName);

        [GlobalTestCleanup]
        public static void After(TestContext test) =>
            Checker.EndTest(ClassOf(test), test.TestName, test.CurrentTestOutcome == UnitTestOutcome.Failed);

        private static Type ClassOf(TestContext test) =>
            typeof(MSTestHook).Assembly.GetType(test.FullyQualifiedTestClassName);
    }
}
