using Xunit.Sdk;
using Xunit.v3;

// No test here shares anything that changes, so the thousands of cases of one theory run side by side too.
[assembly: Parallelization(Mode = ParallelMode.All)]
