using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Verdicts;

namespace MemTrace.Analyzers.Tests.Paths.Verdicts;

public class CertaintyTests
{
    private readonly PathNode _fault = new() { IsEnd = true };
    private readonly PathNode _clean = new() { IsEnd = true };

    [Fact]
    public void One_side_of_an_exact_fork_is_enough() => Assert.Null(Obstacle(Exact(_fault, _clean)));

    [Fact]
    public void One_side_of_an_inexact_fork_is_not_enough()
    {
        var fork = Inexact(_fault, _clean);
        Assert.Same(fork, Obstacle(Exact(fork, _clean)));
    }

    [Fact]
    public void Both_sides_of_an_inexact_fork_are_enough() =>
        Assert.Null(Obstacle(Inexact(_fault, Exact(_fault, _clean))));

    [Fact]
    public void An_impossible_side_does_not_count() => Assert.Null(Obstacle(Inexact(_fault, new PathNode())));

    [Fact]
    public void The_obstacle_is_the_fork_that_can_avoid_the_fault()
    {
        var fork = Inexact(_fault, _clean);
        Assert.Same(fork, Obstacle(Inexact(Exact(fork), Exact(fork))));
    }

    [Fact]
    public void A_loop_with_an_inexact_test_is_assumed_to_end()
    {
        var test = Inexact(_fault);
        test.IsLoopTest = true;
        test.LinkTo(Exact(test));
        Assert.Null(Obstacle(Exact(test)));

        // If each iteration makes a new copy, the loop may go on without a fault of this one.
        Assert.Same(test, Obstacle(test, acquisition: test));
    }

    [Fact]
    public void Some_path_is_presumed_to_reach_the_acquisition()
    {
        var acquisition = Exact(_fault, _clean);
        Assert.Null(Obstacle(Inexact(acquisition, _clean), acquisition));
    }

    private static PathNode Exact(params PathNode[] successors)
    {
        var node = new PathNode();
        foreach (var next in successors)
            node.LinkTo(next);
        return node;
    }

    private static PathNode Inexact(params PathNode[] successors)
    {
        var node = Exact(successors);
        node.Doubt = new(null, Remedy.UseVariable.For("no model"));
        return node;
    }

    private PathNode? Obstacle(PathNode start, PathNode? acquisition = null) =>
        new Certainty(start).Obstacle([_fault], [acquisition ?? start], node => node.Doubt is not null);
}
