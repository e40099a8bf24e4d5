namespace MemTrace.Sanitizer.Tests.Checking;

/// <summary>A listener gets the pool events of the whole process, so these tests run alone.</summary>
[CollectionDefinition(DisableParallelization = true)]
public sealed class PoolEventsCollection;
