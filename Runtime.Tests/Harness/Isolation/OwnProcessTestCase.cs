using System.ComponentModel;
using Xunit.Sdk;
using Xunit.v3;

namespace MemTrace.Testing;

/// <summary>A test case whose tests keep their names and traits, but call <see cref="OwnProcess.StartAsync"/>.</summary>
internal sealed class OwnProcessTestCase : XunitTestCase
{
    private IXunitTestCase? _original;

    [EditorBrowsable(EditorBrowsableState.Never)]
    [Obsolete("Only for xunit's deserializer.")]
    public OwnProcessTestCase() { }

    public OwnProcessTestCase(IXunitTestCase original)
        : base(
            original.TestMethod,
            original.TestCaseDisplayName,
            original.UniqueID,
            original.Explicit,
            original.SkipExceptions,
            original.SkipReason,
            original.SkipType,
            original.SkipUnless,
            original.SkipWhen,
            original.Traits.ToDictionary(trait => trait.Key, trait => trait.Value.ToHashSet()),
            sourceFilePath: original.SourceFilePath,
            sourceLineNumber: original.SourceLineNumber
        ) => _original = original;

    public override async ValueTask<IReadOnlyCollection<IXunitTest>> CreateTests() =>
        [.. (await _original!.CreateTests()).Select(Redirect)];

    protected override void Serialize(IXunitSerializationInfo info)
    {
        base.Serialize(info);
        info.AddValue(nameof(_original), _original);
    }

    protected override void Deserialize(IXunitSerializationInfo info)
    {
        base.Deserialize(info);
        _original = info.GetValue<IXunitTestCase>(nameof(_original));
    }

    // The new method is static, so xunit creates no instance of the test class in this process.
    private XunitTest Redirect(IXunitTest test, int index) =>
        new(
            this,
            new XunitTestMethod(TestClass, ((Delegate)OwnProcess.StartAsync).Method, [], TestMethod.UniqueID),
            test.Explicit,
            test.SkipReason,
            test.SkipType,
            test.SkipUnless,
            test.SkipWhen,
            test.TestDisplayName,
            index,
            test.Traits,
            test.Timeout,
            [TestClass.Class, TestMethod.MethodName, test.TestMethodArguments],
            test.TestLabel,
            test.DisableParallelization
        );
}
