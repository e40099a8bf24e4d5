using System.Xml.Linq;
using MemTrace.Packages.Tests.Installed;

namespace MemTrace.Packages.Tests.Builds;

/// <summary>An ordinary test suite with a recount in its fixture and a test of growth, built from the packed packages.</summary>
[Collection(nameof(InstalledTool)), ReleaseTest]
public sealed class RecountFixtureTests(InstalledTool tool)
{
    /// <summary>It counts in the default trace, as after <c>memtrace fix</c>. So all tests share one.</summary>
    private const string Library = """
        using MemTrace;

        public sealed record Photo(byte[] Bytes);
        public interface IPhotoStore { void Save(Photo photo); }
        public interface IMailer { Task SendAsync(byte[] attachment); }
        public interface IScanner { void Scan(byte[] bytes); }

        public sealed class Album
        {
            readonly List<byte[]> _recent = MemoryTrace.Default.Child("recent").Watch(new List<byte[]>());
            readonly Dictionary<int, byte[]> _thumbnails = [];
            readonly Queue<byte[]> _retries = [];
            readonly (IPhotoStore Store, IMailer Mailer, IScanner Scanner, Action<byte[]> Audit) _outside;
            long _thumbnailBytes;

            public Album(IPhotoStore store, IMailer mailer, IScanner scanner, Action<byte[]> audit)
            {
                _outside = (store, mailer, scanner, audit);
                MemoryTrace.Default.Child("thumbnails").Gauge(this, static self => self._thumbnailBytes);
            }

            public async Task AddAsync(byte[] bytes)
            {
                _recent.Add(bytes);
                _thumbnails.Add(_thumbnails.Count, bytes[..5000]);
                _thumbnailBytes += 5000;
                _outside.Store.Save(new Photo([.. bytes]));
                _outside.Scanner.Scan([.. bytes]);
                _outside.Audit([.. bytes]);
                await _outside.Mailer.SendAsync([.. bytes]);
                // A fault goes here.
            }
        }

        public sealed class Viewer(Gallery gallery)
        {
            public void Refresh() => gallery.Refreshes++;
        }

        public sealed class Gallery(IMailer mailer)
        {
            readonly Queue<string> _lastSeen = [];
            public event Action? Changed;
            public int Refreshes;

            public async Task<string> ShowAsync(bool unsubscribes)
            {
                var viewer = new Viewer(this);
                Changed += viewer.Refresh;
                _lastSeen.Enqueue(Guid.NewGuid().ToString());
                if (_lastSeen.Count > 50)
                    _lastSeen.Dequeue();
                await mailer.SendAsync(new byte[500]);
                if (unsubscribes)
                    Changed -= viewer.Refresh;
                return new string('x', 20_000);
            }
        }
        """;

    private const string Server = """
        var builder = WebApplication.CreateBuilder(args);
        builder.Services.AddSingleton<Album>().AddSingleton<Gallery>();
        var app = builder.Build();
        app.MapPost("/photos", async (HttpRequest request, Album album) =>
        {
            byte[] bytes = new byte[request.ContentLength!.Value];
            await request.Body.ReadExactlyAsync(bytes);
            await album.AddAsync(bytes);
        });
        app.MapGet("/healthy", (Gallery gallery) => gallery.ShowAsync(unsubscribes: true));
        app.MapGet("/leaking", (Gallery gallery) => gallery.ShowAsync(unsubscribes: false));
        app.Run();
        """;

    private const string Tests = """
        using MemTrace;
        using Microsoft.AspNetCore.Hosting;
        using Microsoft.AspNetCore.Mvc.Testing;
        using Microsoft.Extensions.DependencyInjection;
        using Xunit;

        public sealed class FakeStore : IPhotoStore
        {
            public List<Photo> Rows { get; } = [];
            public void Save(Photo photo) => Rows.Add(photo);
        }

        public abstract class AlbumTest : WebApplicationFactory<Program>
        {
            readonly FakeStore _store = new();
            readonly Moq.Mock<IMailer> _mailer = new();
            readonly List<byte[]> _audited = [];

            [Theory, InlineData(1), InlineData(3)]
            public async Task Photos_AreStored(int count)
            {
                using HttpClient client = CreateClient();
                for (int at = 0; at < count; at++)
                    (await client.PostAsync("/photos", new ByteArrayContent(new byte[30_000]))).EnsureSuccessStatusCode();
                Assert.Equal((count, count, count), (_store.Rows.Count, _mailer.Invocations.Count, _audited.Count));
            }

            [Fact]
            public async Task HealthyRequest_DoesNotGrow()
            {
                (await MeasureAsync("/healthy")).ThrowIfGrowing();
                Assert.Equal(128, _mailer.Invocations.Count);
            }

            [Fact]
            public async Task LeakingRequest_FailsByItsName()
            {
                MemoryGrowth growth = await MeasureAsync("/leaking");
                Assert.StartsWith(
                    "Gallery.Changed grows by 88 bytes with each run: 1 Action, 1 Viewer.",
                    Assert.Throws<MemoryMismatchException>(growth.ThrowIfGrowing).Message);
                growth.Without("Gallery.Changed").ThrowIfGrowing();
            }

            async Task<MemoryGrowth> MeasureAsync(string path)
            {
                using HttpClient client = CreateClient();
                return await MemoryTrace.Default.MeasureGrowthAsync(() => client.GetStringAsync(path), 128, Services);
            }

            public override async ValueTask DisposeAsync()
            {
                MemoryTrace.Default.Recount(Services).ThrowIfUncounted();
                await base.DisposeAsync();
            }

            protected override void ConfigureWebHost(IWebHostBuilder builder) =>
                builder.ConfigureServices(services => services
                    .AddSingleton<IPhotoStore>(_store)
                    .AddSingleton(_mailer.Object)
                    .AddSingleton(NSubstitute.Substitute.For<IScanner>())
                    .AddSingleton<Action<byte[]>>(bytes => _audited.Add(bytes)));
        }

        public sealed class FirstTests : AlbumTest;
        public sealed class SecondTests : AlbumTest;
        public sealed class ThirdTests : AlbumTest;
        """;

    [Fact]
    public async Task CorrectCodePasses_AndPlantedFaultsFailByTheirNames()
    {
        tool.Write("Fixture/global.json", """{ "test": { "runner": "Microsoft.Testing.Platform" } }""");
        tool.WriteProject("Fixture/Library", items: InstalledTool.Runtime);
        tool.Write("Fixture/Library/Album.cs", Library);
        tool.WriteProject("Fixture/Server", items: """<ProjectReference Include="../Library/Library.csproj" />""");
        string project = tool.PathOf("Fixture/Server/Server.csproj");
        File.WriteAllText(project, File.ReadAllText(project).Replace("Microsoft.NET.Sdk", "Microsoft.NET.Sdk.Web"));
        tool.Write("Fixture/Server/Program.cs", Server);
        tool.WriteProject(
            "Fixture/Tests",
            "<OutputType>Exe</OutputType>",
            InstalledTool.Xunit
                + Restored("Microsoft.AspNetCore.Mvc.Testing", "Moq", "NSubstitute")
                + """<ProjectReference Include="../Server/Server.csproj" />"""
        );
        tool.Write("Fixture/Tests/AlbumTests.cs", Tests);

        Assert.Contains("succeeded: 12", await TestAsync(exitCode: 0));

        tool.Write(
            "Fixture/Library/Album.cs",
            Library.Replace("// A fault goes here.", "_retries.Enqueue([.. bytes]);")
        );
        string output = await TestAsync(exitCode: 2);

        Assert.Contains("failed: 6", output);
        Assert.Equal(
            [
                "30,000 bytes are not counted. That is the size of Album._retries.",
                "90,000 bytes are not counted. That is the size of Album._retries.",
            ],
            output
                .Split('\n')
                .Where(line => line.Contains("not counted"))
                .Select(line => line.Split(" : ")[^1].Trim())
                .Distinct()
                .Order()
        );
    }

    private static string Restored(params string[] packages) =>
        string.Concat(
            from version in XElement
                .Load(Path.Combine(Repository.Folder, "Directory.Packages.props"))
                .Descendants("PackageVersion")
            where packages.Contains((string?)version.Attribute("Include"))
            select new XElement("PackageReference", version.Attributes())
        );

    private async Task<string> TestAsync(int exitCode) =>
        (await tool.RunAsync("Fixture", ["test", "--project", "Tests"])).EndedWith(exitCode).Output;
}
