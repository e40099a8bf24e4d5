using MemTrace.Tool.Projects;

namespace MemTrace.Tool.Tests;

public sealed class RestoreErrorTests
{
    [Theory]
    [InlineData("/s/A.csproj : error NU1101: Unable to find package Absent. [/s/All.sln]", true)]
    [InlineData("/s/A.csproj : error NU1301: Unable to load the service index. [/s/All.sln]", false)]
    [InlineData("/sdk/Sdk.targets(1,5): error NETSDK1045: Too new. [/s/A.csproj::TargetFramework=net99.0]", false)]
    public void An_error_belongs_to_the_project_that_it_names(string line, bool areOthersRestored)
    {
        var errors = new RestoreErrors([line]);

        Assert.StartsWith("error N", Assert.Single(errors.Of("/s/A.csproj")!.Details));
        Assert.Null(errors.Of("/s/B.csproj"));
        Assert.Equal(areOthersRestored, errors.AreLimitedTo(["/s/A.csproj", "/s/B.csproj"]));
    }

    [Theory]
    [InlineData("Out of memory.")]
    [InlineData("/other/C.csproj : error NU1101: Unable to find package Absent. [/s/All.sln]")]
    public void A_failure_of_no_listed_project_may_have_stopped_all(string line) =>
        Assert.False(new RestoreErrors([line]).AreLimitedTo(["/s/A.csproj"]));
}
