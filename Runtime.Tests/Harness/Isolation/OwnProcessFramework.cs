using System.Reflection;
using Xunit.Sdk;
using Xunit.v3;

namespace MemTrace.Testing;

/// <summary>Finds tests as xunit does, and wraps those with <see cref="OwnProcessAttribute"/>.</summary>
public sealed class OwnProcessFramework : XunitTestFramework
{
    protected override ITestFrameworkDiscoverer CreateDiscoverer(Assembly assembly) =>
        new Discoverer(((XunitTestFrameworkDiscoverer)base.CreateDiscoverer(assembly)).TestAssembly);

    private sealed class Discoverer(IXunitTestAssembly assembly) : XunitTestFrameworkDiscoverer(assembly)
    {
        protected override ValueTask<bool> FindTestsForMethod(
            IXunitTestMethod testMethod,
            ITestFrameworkDiscoveryOptions discoveryOptions,
            Func<ITestCase, ValueTask<bool>> discoveryCallback
        ) =>
            base.FindTestsForMethod(
                testMethod,
                discoveryOptions,
                AsksForAProcess(testMethod.Method) || AsksForAProcess(testMethod.TestClass.Class)
                    ? testCase => discoveryCallback(new OwnProcessTestCase((IXunitTestCase)testCase))
                    : discoveryCallback
            );

        private static bool AsksForAProcess(MemberInfo member) => member.IsDefined(typeof(OwnProcessAttribute));
    }
}
