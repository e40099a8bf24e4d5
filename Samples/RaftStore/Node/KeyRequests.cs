using System.Text;
using DotNext.Net.Cluster.Consensus.Raft;
using static Microsoft.AspNetCore.Http.StatusCodes;

namespace RaftStore;

/// <summary>Handles the HTTP requests for <c>/keys/{key}</c>.</summary>
internal class KeyRequests(RaftCluster cluster, StoreStateMachine machine)
{
    private static readonly IResult s_notLeader = Error(Status503ServiceUnavailable, "This node is not the leader.");

    /// <summary>Reads this node's table, which can be behind the leader's.</summary>
    public IResult Get(string key) =>
        machine.Table.Find(key) is { } item ? Results.Json(item) : Error(Status404NotFound, "The key does not exist.");

    public async Task<IResult> PutAsync(string key, string? version, HttpRequest request, CancellationToken token)
    {
        if (!long.TryParse(version, out long number) || number < 1)
            return Error(Status400BadRequest, "Add ?version=1 for a new key, or else the key's version plus one.");
        if (Encoding.UTF8.GetByteCount(key) > WriteHeader.MaxKeyBytes)
            return Error(Status400BadRequest, $"A key can have at most {WriteHeader.MaxKeyBytes} bytes.");
        if (request.ContentLength is not { } length)
            return Error(Status411LengthRequired, "The request needs a Content-Length.");
        if (length > WriteHeader.MaxValueBytes)
            return Error(Status413PayloadTooLarge, $"A value can have at most {WriteHeader.MaxValueBytes} bytes.");

        return cluster.LeadershipToken.IsCancellationRequested
            ? s_notLeader
            : await WriteAsync(new WriteHeader(key, number, (int)length), request.Body, token);
    }

    protected virtual async Task<IResult> WriteAsync(WriteHeader header, Stream body, CancellationToken token)
    {
        byte[] command = header.CreateCommand(out Memory<byte> value);
        await body.ReadExactlyAsync(value, token);
        try
        {
            await cluster.ReplicateAsync(
                new BinaryLogEntry { Term = cluster.AuditTrail.Term, Content = command },
                token
            );
        }
        catch (NotLeaderException)
        {
            return s_notLeader;
        }

        await machine.DrainAsync(token);
        Item? item = machine.Table.Find(header.Key);
        return item?.Version == header.Version && value.Span.SequenceEqual(item.Value)
            ? Results.NoContent()
            : Error(Status409Conflict, $"The key is at version {item?.Version ?? 0}.");
    }

    private static IResult Error(int status, string message) => Results.Text(message, statusCode: status);
}
