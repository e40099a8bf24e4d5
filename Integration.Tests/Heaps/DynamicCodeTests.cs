using System.Diagnostics;
using System.Text.Json.Nodes;
using MemTrace.Tests.Support;

namespace MemTrace.Heaps.Tests;

public sealed class DynamicCodeTests
{
    /// <summary><c>PublishAot</c> writes this switch, and a file-based app has that property by default.</summary>
    [Fact]
    public async Task ProgramThatOnlyTurnsDynamicCodeOff_IsToldHowToTurnItOn()
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory();
        try
        {
            string original = Path.ChangeExtension(SubjectProcess.AssemblyPath, "runtimeconfig.json");
            JsonNode settings = JsonNode.Parse(File.ReadAllText(original))!;
            settings["runtimeOptions"]!["configProperties"] = new JsonObject
            {
                ["System.Runtime.CompilerServices.RuntimeFeature.IsDynamicCodeSupported"] = false,
            };
            string changed = Path.Combine(folder.FullName, "changed.json");
            File.WriteAllText(changed, settings.ToJsonString());

            string[] lines = await ChildProcess.RunAsync(
                new ProcessStartInfo(
                    "dotnet",
                    ["exec", "--runtimeconfig", changed, SubjectProcess.AssemblyPath, "recount"]
                )
            );

            Assert.EndsWith("In a file-based app, add the line '#:property PublishAot=false'.", lines[^1]);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
