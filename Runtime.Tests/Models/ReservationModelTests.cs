using CsCheck;

namespace MemTrace.Tests.Models;

/// <summary>
/// Random reservations, limits and removals in a root with two groups, against a model that recounts everything.
/// </summary>
public sealed class ReservationModelTests
{
    [Fact]
    public void AnySequence_AgreesWithTheModelAfterEachStep() =>
        Gen.Select(Gen.Int[0, 9], Gen.Int[0, 2], Gen.Int[0, 60])
            .Array[1, 60]
            .Sample(
                steps =>
                {
                    var model = new Model();
                    foreach ((int action, int node, int number) in steps)
                        model.Run(action, node, number);
                    model.Finish();
                },
                iter: 3_000
            );

    private sealed record Request(
        int Node,
        long Bytes,
        Task<MemoryReservation> Task,
        CancellationTokenSource Cancellation
    );

    // Node 0 is the root.
    private sealed class Model
    {
        private readonly MemoryTrace _root = new("root");
        private readonly long?[] _limits = new long?[3];
        private readonly long[] _added = new long[3];
        private readonly List<(int Node, MemoryReservation Reservation)> _held = [];
        private readonly List<Request> _waiting = [];

        public void Run(int action, int node, int number)
        {
            long[] before = [Used(0), Used(1), Used(2)];
            Act(action, node, number);
            List<int> served = CollectFinishedRequests();

            foreach (int one in (int[])[0, 1, 2])
                Assert.Equal((Used(one), Used(one)), (Node(one).TotalBytes, Node(one).Snapshot().TotalBytes));
            foreach (int limited in served.SelectMany(Path))
                Assert.False(Used(limited) > _limits[limited] && Used(limited) > before[limited]);

            // Nobody waits in vain: at least one request lacks room, and none is too large to ever fit.
            Assert.True(_waiting is [] || _waiting.Exists(request => !Fits(request.Node, request.Bytes)));
            Assert.DoesNotContain(_waiting, request => IsTooLarge(request));
        }

        public void Finish()
        {
            foreach (int node in (int[])[0, 1, 2])
                Act(action: 6, node, 0);
            for (CollectFinishedRequests(); _held is [_, ..]; CollectFinishedRequests())
                Act(action: 3, 0, 0);

            Assert.Empty(_waiting);
            Assert.Equal(0, _root.TotalBytes);
        }

        private static int[] Path(int node) => node == 0 ? [0] : [node, 0];

        private MemoryTrace Node(int node) => node == 0 ? _root : _root.Child($"{node}");

        private long Used(int node) =>
            (node == 0 ? _added.Sum() : _added[node])
            + _held.Where(held => node == 0 || held.Node == node).Sum(held => held.Reservation.Bytes);

        private bool Fits(int node, long bytes) =>
            bytes == 0 || !Path(node).Any(one => Used(one) + bytes > _limits[one]);

        private bool IsTooLarge(Request request) => Path(request.Node).Any(one => request.Bytes > _limits[one]);

        private void Act(int action, int node, int number)
        {
            switch (action)
            {
                case 0:
                    bool fits = Fits(node, number);
                    bool isReserved = Node(node).TryReserve(number, out MemoryReservation? reservation);
                    Assert.True(_waiting is [] ? isReserved == fits : !isReserved || fits);
                    if (reservation is not null)
                        _held.Add((node, reservation));
                    break;
                case 1 or 2:
                    var cancellation = new CancellationTokenSource();
                    _waiting.Add(
                        new(node, number, Node(node).ReserveAsync(number, cancellation.Token).AsTask(), cancellation)
                    );
                    break;
                case 3 when _held is [_, ..]:
                    _held[number % _held.Count].Reservation.Dispose();
                    _held.RemoveAt(number % _held.Count);
                    break;
                case 4 when _held is [(int owner, MemoryReservation resized), ..]:
                    bool mayResize = number <= resized.Bytes || Fits(owner, number - resized.Bytes);
                    bool isResized = resized.TryResize(number);
                    Assert.True(_waiting is [] ? isResized == mayResize : !isResized || mayResize);
                    break;
                case 5:
                    Node(node).Add(number);
                    _added[node] += number;
                    break;
                case 6:
                    Node(node).Subtract(_added[node]);
                    _added[node] = 0;
                    break;
                case 7:
                    Node(node).LimitBytes = _limits[node] = number < 10 ? null : 2 * number;
                    break;
                case 8 when _waiting is [_, ..]:
                    _waiting[number % _waiting.Count].Cancellation.Cancel();
                    break;
                case 9 when node != 0:
                    Remove(node);
                    break;
            }
        }

        private void Remove(int node)
        {
            string name = Node(node).Name;
            if (Used(node) != 0 || _waiting.Exists(request => request.Node == node))
            {
                Assert.Throws<InvalidOperationException>(() => _root.Remove(name));
                return;
            }

            Assert.True(_root.Remove(name));
            _limits[node] = null;
            _held.RemoveAll(held => held.Node == node);
        }

        // Returns the nodes at which bytes were granted.
        private List<int> CollectFinishedRequests()
        {
            List<int> served = [];
            foreach (Request request in _waiting.FindAll(request => request.Task.IsCompleted))
            {
                Assert.Equal(request.Cancellation.IsCancellationRequested, request.Task.IsCanceled);
                Assert.Equal(IsTooLarge(request), request.Task.Exception is not null);
                _waiting.Remove(request);
                if (!request.Task.IsCompletedSuccessfully)
                    continue;

                _held.Add((request.Node, request.Task.Result));
                if (request.Bytes != 0)
                    served.Add(request.Node);
            }

            return served;
        }
    }
}
