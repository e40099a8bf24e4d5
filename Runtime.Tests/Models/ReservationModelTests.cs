using CsCheck;

namespace MemTrace.Tests.Models;

/// <summary>Random reservations, limits and removals in a tree of four levels, against a model that recounts everything.</summary>
public sealed class ReservationModelTests
{
    [Fact]
    public void AnySequence_AgreesWithTheModelAfterEachStep() =>
        Gen.Select(
                Gen.Int[0, 40].Array[ReservationModel.Nodes],
                Gen.Bool,
                Gen.Select(Gen.Enum<ReservationAction>(), Gen.Int[0, ReservationModel.Nodes - 1], Gen.Int[0, 60]).Array[
                    1,
                    80
                ]
            )
            .Sample(
                (limits, hasCredit, steps) =>
                {
                    var model = new ReservationModel(hasCredit);
                    for (int node = 0; node < limits.Length; node++)
                        model.Run(ReservationAction.SetLimit, node, limits[node]);
                    foreach ((ReservationAction action, int node, int number) in steps)
                        model.Run(action, node, number);
                    model.Finish();
                },
                iter: LongTests.Scale(2_500)
            );
}
