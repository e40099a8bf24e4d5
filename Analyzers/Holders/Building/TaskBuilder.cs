using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Paths.Models;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Building;

/// <summary>Builds what a task keeps alive, and finds the tasks that nothing waits for.</summary>
internal sealed class TaskBuilder(MemberBuilder member, GraphWriter writer)
{
    private readonly List<FlowCall> _races = [];

    /// <summary>A task has the arguments of its call until it ends. A method that only returns another's task is followed.</summary>
    public void HoldArguments(FlowCall call)
    {
        var method = call.Method;
        var isLibrary = !writer.Graph.Shapes.HasSource(method);
        var startsWork =
            (method is { IsAsync: true, ReturnsVoid: true } && !MemberBuilder.IsHiddenTask(method))
            || (isLibrary && method.HasTag(ModelTag.Starts));
        var mayRun =
            method.IsAsync
            || method.IsAbstract
            || method.MethodKind == MethodKind.DelegateInvoke
            || (isLibrary && !method.HasTag(ModelTag.Completed));
        if (!startsWork && !(mayRun && method.ReturnType.IsTask()))
            return;

        if (isLibrary && method.HasTag(ModelTag.Races))
            _races.Add(call);

        var task = startsWork ? writer.Sink(SinkKind.Task) : call.Results[0];

        // A receiver that is this object, or that is in a field, stays alive without the task.
        var keepsReceiver =
            call.Arguments[0]
                ?.Origins()
                .All(origin => origin != writer.This && !origin.In.Exists(edge => edge.Kind == EdgeKind.Load)) == true;
        foreach (var argument in call.Arguments.Skip(keepsReceiver ? 0 : 1))
        {
            // Task.WhenAll(reads) keeps what those tasks keep. Their results do not exist yet.
            var isTask = argument?.Shape.Layers.Any(layer => layer.Type.IsTask()) == true;
            writer.Link(
                isTask ? writer.Link(argument, writer.Untyped(), EdgeKind.Load, AccessSlot.Captured) : argument,
                task,
                EdgeKind.Capture
            );
        }

        if (method.IsNested())
            writer.Link(member.CapturesOf(method), task, EdgeKind.Capture);
    }

    /// <summary>A task that is dropped goes on in the background.</summary>
    public void Drop(Node? value, bool isPossible = false)
    {
        if (value is { Shape.IsAwaitable: true })
            writer.Link(
                writer.Link(value, writer.Untyped(), EdgeKind.Load, AccessSlot.Captured),
                writer.Sink(SinkKind.Task),
                isPossible: isPossible
            );
    }

    /// <summary><c>await Task.WhenAny(send, timeout);</c> can end before the send does. It needs the whole member, which may wait for the send later.</summary>
    public void DropLosersOfRaces()
    {
        foreach (var race in _races)
        {
            foreach (var task in race.Arguments.OfType<Node>().Where(task => task.Shape.IsAwaitable))
            {
                var work = task.TaskCalls();
                var waits = race
                    .Caller.SinksOf(SinkKind.Await)
                    .Select(wait => wait.Sink!)
                    .Where(wait => !wait.AwaitedCalls.Contains(race) && wait.AwaitedCalls.Exists(work.Contains));
                var laterWaits = race.Caller.PathSearchFor(waits.Select(wait => wait.Syntax)) with
                {
                    EndsAtThrow = true,
                };
                if (!laterWaits.AlwaysFollows(race.Syntax))
                    writer.At(race.Caller, race.Syntax, () =>
                        Drop(task, isPossible: task.Origins().Exists(IsKnownElsewhere))
                    );
            }
        }
    }

    /// <summary>Other code has the task too, and may wait for it or cancel it.</summary>
    private bool IsKnownElsewhere(Node task) =>
        task.Variable is { } variable
            ? variable is IParameterSymbol || writer.Member.Code.Definitions.ReadsOf(variable).Count > 1
            : task.In.Exists(edge => edge.Slot?.Field is not null);
}
