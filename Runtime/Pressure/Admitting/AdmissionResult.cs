namespace MemTrace;

/// <summary>What <see cref="Admission"/> has decided about a request of a host.</summary>
internal enum AdmissionResult
{
    Admitted,

    Refused,

    /// <summary>It lacks only its turn, or the result of a collection. Ask again in a moment.</summary>
    Deferred,
}
