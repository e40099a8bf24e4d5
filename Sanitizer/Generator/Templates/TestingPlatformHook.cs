namespace MemTrace.Sanitizer.Generated
{
    using global::System;
    using global::Microsoft.Testing.Platform.Builder;
    using global::Microsoft.Testing.Platform.Extensions.Messages;
    using global::Microsoft.Testing.Platform.Extensions.TestHost;
    using global::Microsoft.Testing.Platform.Services;
    using global::Microsoft.Testing.Platform.TestHost;
    using global::System.IO;
    using global::System.Threading;
    using global::System.Threading.Tasks;

    // Attaches the summary to the run, because dotnet test hides the output of a test program that passes.
    internal sealed class TestingPlatformHook : ITestSessionLifetimeHandler, IDataProducer
    {
        private readonly IServiceProvider _services;

        private TestingPlatformHook(IServiceProvider services) => _services = services;

        public string Uid => "MemTrace.Sanitizer";
        public string Version => typeof(Checker).Assembly.GetName().Version.ToString(3);
        public string DisplayName => "MemTrace sanitizer";
        public string Description => "Checks pooled buffers.";
        public Type[] DataTypesProduced => new[] { typeof(SessionFileArtifact) };

        public static void AddExtensions(ITestApplicationBuilder builder, string[] arguments) =>
#if MEMTRACE_OLD_REGISTRATION
            builder.TestHost.AddTestSessionLifetimeHandle(services => new TestingPlatformHook(services));
#else
            builder.TestHost.AddTestSessionLifetimeHandler(services => new TestingPlatformHook(services));
#endif

        public Task<bool> IsEnabledAsync() => Task.FromResult(true);

#if MEMTRACE_PLATFORM_1
        public Task OnTestSessionStartingAsync(SessionUid uid, CancellationToken token) => Task.CompletedTask;

        public Task OnTestSessionFinishingAsync(SessionUid uid, CancellationToken token) => AttachSummary(uid);
#else
        public Task OnTestSessionStartingAsync(ITestSessionContext context) => Task.CompletedTask;

        public Task OnTestSessionFinishingAsync(ITestSessionContext context) => AttachSummary(context.SessionUid);
#endif

        private Task AttachSummary(SessionUid uid) =>
            Checker.WriteSummary() is string path
                ? _services
                    .GetMessageBus()
                    .PublishAsync(this, new SessionFileArtifact(uid, new FileInfo(path), DisplayName))
                : Task.CompletedTask;
    }
}
