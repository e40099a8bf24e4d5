using System.Security.Cryptography;

namespace MemTrace.Tool.Tests.Engines;

/// <summary>The random choices of one program, and the place of its fault.</summary>
/// <remarks>A twin repeats the choices of its correct program. So a fault must never decide whether a choice is made.</remarks>
internal sealed class EngineChoices(int seed, int? faultSite)
{
    // Random gives related sequences for neighboring seeds.
    private readonly Random _random = new(BitConverter.ToInt32(SHA256.HashData(BitConverter.GetBytes(seed))));

    public List<FaultKind> FaultSites { get; } = [];

    public bool OneIn(int cases) => _random.Next(cases) == 0;

    public T Pick<T>(params T[] options) => options[_random.Next(options.Length)];

    /// <summary>Writes one of the forms that apply.</summary>
    public string Write(params (bool Applies, Func<string> Write)[] forms) =>
        Pick(Array.FindAll(forms, form => form.Applies)).Write();

    /// <summary>Notes a place where a twin can have this fault, and says whether this program has it there.</summary>
    public bool Injects(FaultKind kind)
    {
        FaultSites.Add(kind);
        return FaultSites.Count - 1 == faultSite;
    }
}
