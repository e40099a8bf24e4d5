using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Programs;

/// <summary>Chooses stored programs by their names, so that a new program does not change which others run.</summary>
internal static class ProgramSample
{
    /// <summary>About one in <paramref name="oneIn"/> programs for the long tests, or else a fifth of those.</summary>
    public static IEnumerable<StoredProgram> Sample(this IEnumerable<StoredProgram> programs, int oneIn = 1) =>
        programs.Where(program => program.NameHash() % (oneIn * LongTests.Stride) == 0);

    /// <summary>Unlike <see cref="string.GetHashCode()"/>, this is the same in each process.</summary>
    public static int NameHash(this StoredProgram program, int seed = 0) =>
        BinaryPrimitives.ReadInt32BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes($"{seed} {program.Name}")));
}
