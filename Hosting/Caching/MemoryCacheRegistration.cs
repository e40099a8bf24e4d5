using Microsoft.Extensions.DependencyInjection;

namespace MemTrace.Hosting;

/// <summary>Connects the traced cache to the rest of the host, also if a decorator hides it.</summary>
internal sealed class MemoryCacheRegistration(IServiceCollection services)
{
    /// <summary>The host's registrations. They are complete once a service is created.</summary>
    public IEnumerable<ServiceDescriptor> Services => services;

    /// <summary>Null until the services have created the traced cache.</summary>
    public TracedMemoryCache? Cache { get; set; }
}
