namespace RaftStore.Tests;

internal enum Fault
{
    KillFollower,
    KillLeader,
    PauseFollower,
    PauseLeader,
    SlowAppliers,
    StallApplier,
}
