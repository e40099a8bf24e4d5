using MemTrace;
using MemTrace.Hosting;
using Microsoft.Extensions.Options;

namespace Microsoft.Extensions.DependencyInjection;

/// <summary>Adds MemTrace to a host.</summary>
public static class MemTraceServiceCollectionExtensions
{
    /// <summary>
    /// Adds the root <see cref="MemoryTrace"/> and its <see cref="MemoryPressure"/> as singletons, with periodic pressure
    /// checks, logging, metrics and the health check <c>memtrace</c>. A second call only adds its options.
    /// </summary>
    /// <param name="services">The host's services.</param>
    /// <param name="configure">Changes the options after they are read from the configuration section <c>MemTrace</c>.</param>
    /// <returns>The same services.</returns>
    /// <exception cref="ArgumentNullException"><paramref name="services"/> is null.</exception>
    public static IServiceCollection AddMemTrace(
        this IServiceCollection services,
        Action<MemTraceOptions>? configure = null
    )
    {
        ArgumentNullException.ThrowIfNull(services);
        if (!services.Any(service => service.ServiceType == typeof(RootTrace)))
        {
            // The hosted service validates the options at startup by reading them. ValidateOnStart would also validate
            // them at each reload of the configuration, and throw from there.
            services
                .AddOptions<MemTraceOptions>()
                .BindConfiguration("MemTrace", binder => binder.ErrorOnUnknownConfiguration = true);
            services.AddSingleton<IValidateOptions<MemTraceOptions>, MemTraceOptionsValidator>();
            services.AddLogging().AddMetrics();
            services.AddSingleton<HostLimits>().AddSingleton<StallMonitor>();
            services.AddSingleton<RootTrace>().AddSingleton<PressureMonitor>().AddSingleton<MemoryHistory>();
            services.AddSingleton(provider => provider.GetRequiredService<RootTrace>().Trace);
            services.AddSingleton(provider => provider.GetRequiredService<PressureMonitor>().Pressure);
            services.AddHostedService<MonitorService>();
            services.AddHealthChecks().AddCheck<MemoryHealthCheck>("memtrace");
        }

        return configure is null ? services : services.Configure(configure);
    }
}
