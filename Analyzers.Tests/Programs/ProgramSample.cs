using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Programs;

/// <summary>Chooses stored programs by their names, so that a new program does not change which others run.</summary>
internal static class ProgramSample
{
    /// <summary>About one in <paramref name="oneIn"/> programs for the long tests, or else a tenth of those.</summary>
    public static IEnumerable<StoredProgram> Sample(this IEnumerable<StoredProgram> programs, int oneIn = 1) =>
        programs.Where(program => Includes(program.Name, oneIn));

    public static bool Includes(string name, int oneIn = 1) => Hash(name, seed: 0) % (oneIn * LongTests.Stride) == 0;

    /// <summary>Unlike <see cref="string.GetHashCode()"/>, this is the same in each process.</summary>
    public static int NameHash(this StoredProgram program, int seed = 0) => Hash(program.Name, seed);

    private static int Hash(string name, int seed) =>
        BinaryPrimitives.ReadInt32BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes($"{seed} {name}")));
}
