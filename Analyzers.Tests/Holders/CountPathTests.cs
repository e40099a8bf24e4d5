using MemTrace.Analyzers.Holders.States;

namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>A store is counted only if every path through it has the count.</summary>
[LongTest]
public sealed class CountPathTests
{
    [Theory]
    [InlineData("if (a) Count(copy); else trace.Add(copy.Length); _kept.Add(copy);")]
    [InlineData("_kept.Add(copy); try { if (a) return; Work(); } finally { Count(copy); }")]
    [InlineData("if (a) Count(copy); else throw new IOException(); _kept.Add(copy);")]
    [InlineData("if (a) Count(copy); else Fail(); _kept.Add(copy);")]
    [InlineData("if (a) goto done; Count(copy); _kept.Add(copy); done: Work();")]
    [InlineData("if (a) Count(copy); Work(); if (a) _kept.Add(copy);")]
    [InlineData("if (!a) Count(copy); _kept.Add(a ? [] : copy);")]
    [InlineData("if (a) copy = []; else Count(copy); _kept.Add(copy);")]
    [InlineData("_kept.Add(copy); if (a) Count(copy); else _kept.Remove(copy);")]
    [InlineData("if (a) return; Count(copy); Parallel.Invoke(() => _kept.Add(copy));")]
    [InlineData("byte[][] all = [copy]; foreach (var one in all) Count(one); _kept.AddRange(all);")]
    [InlineData("byte[][] all = [copy]; _kept.AddRange(all); for (int i = 0; i < all.Length; i++) Count(all[i]);")]
    [InlineData("lock (_kept) Parallel.Invoke(() => { Count(copy); _kept.Add(copy); });")]
    [InlineData("byte[][] all = [copy]; int i = 0; while (i < all.Length) Count(all[i++]); _kept.AddRange(all);")]
    [InlineData("CountIf(true, copy); _kept.Add(copy);")]
    [InlineData("void Charge() => Count(copy); Charge(); _kept.Add(copy);")]
    [InlineData(
        "long n = copy.Length; trace.Add(n); try { _kept.Add(copy); n = 0; } finally { if (n > 0) trace.Subtract(n); }"
    )]
    public void CountOnEveryPath_CoversTheStore(string body) => Assert.Equal(HolderState.Counted, StateOf(body));

    [Theory]
    [InlineData("trace?.Add(copy.Length); _kept.Add(copy);")]
    [InlineData("if (trace != null) trace.Add(copy.Length); _kept.Add(copy);")]
    [InlineData("if (trace is { } active) active.Add(copy.Length); _kept.Add(copy);")]
    [InlineData("if (trace is null) { _kept.Add(copy); return; } trace.Add(copy.Length); _kept.Add(copy);")]
    [InlineData("if (copy is { Length: > 0 }) Count(copy); _kept.Add(copy);")]
    [InlineData("bool isEmpty = 0 == copy.Length; if (!isEmpty) Count(copy); _kept.Add(copy);")]
    [InlineData("long size = copy.Length; if (size > 0) trace.Add(size); _kept.Add(copy);")]
    [InlineData("bool isNew = _byId.TryAdd(id, copy); if (isNew) Count(copy);")]
    public void NullTraceEmptyCopyAndFailedStore_OweNothing(string body) =>
        Assert.Equal(HolderState.Counted, StateOf(body));

    [Theory]
    [InlineData("if (a) Count(copy); _kept.Add(copy);")]
    [InlineData("if (a) trace?.Add(copy.Length); _kept.Add(copy);")]
    [InlineData("_kept.Add(copy); if (a) return; Count(copy);")]
    [InlineData("if (a) Count(copy); if (b) _kept.Add(copy);")]
    [InlineData("if (copy.Length > 1024) Count(copy); _kept.Add(copy);")]
    [InlineData("if (a) { Count(copy); throw new IOException(); } _kept.Add(copy);")]
    [InlineData("Count(copy); _kept.Add(copy); if (a) trace.Subtract(copy.Length); else trace.Subtract(copy.Length);")]
    [InlineData("Count(copy); if (a) { trace.Subtract(copy.Length); _kept.Add(copy); }")]
    [InlineData("if (a) { _last = copy; Work(); _last = null; } else _last = copy;")]
    [InlineData("Keep(ref _bytes, 0, copy);")]
    public void PathAroundTheCount_IsUncounted(string body) => Assert.Equal(HolderState.Uncounted, StateOf(body));

    [Theory]
    [InlineData("if (id > 5) Count(copy); if (id > 9) _kept.Add(copy);")]
    [InlineData("bool keep = false; if (a) { Count(copy); keep = true; } if (keep) _kept.Add(copy);")]
    [InlineData("if (!_byId.ContainsKey(id)) Count(copy); _byId[id] = copy;")]
    [InlineData("switch (id & 1) { case 0: Count(copy); break; case 1: Count(copy); break; } _kept.Add(copy);")]
    [InlineData("byte[][] all = [copy]; while (true) { if (id == 1) break; Count(all[id++]); } _kept.AddRange(all);")]
    [InlineData("CountIf(a, copy); _kept.Add(copy);")]
    public void ConditionThatMayAgreeWithAnother_IsUndecided(string body) =>
        Assert.Equal(HolderState.Undecided, StateOf(body));

    [Theory]
    [InlineData("trace.Add(copy[0]); _kept.Add(copy);")]
    [InlineData("trace.Add(copy.AsSpan()[0]); _kept.Add(copy);")]
    [InlineData("trace.Add(BitConverter.ToInt32(copy)); _kept.Add(copy);")]
    public void NumberFromTheBytes_MayNotBeTheirSize(string body) => Assert.Equal(HolderState.Undecided, StateOf(body));

    [Theory]
    [InlineData("_kept.Add(copy); if (a) { Work(); _kept.Clear(); } else _kept.Clear();")]
    [InlineData("_kept.Add(copy); if (_kept.Count == 0) return; _kept.Clear();")]
    [InlineData("if (!_byId.TryAdd(id, copy)) return; Work(); _byId.Remove(id);")]
    public void RemovalOnEveryPath_ProvesNoFault(string body) => Assert.Equal(HolderState.Undecided, StateOf(body));

    [Theory]
    [InlineData("switch (id) { case 0: copy = []; break; default: copy = new byte[8]; break; } _kept.Add(copy);")]
    [InlineData("try { Work(); } finally { copy = []; } _kept.Add(copy);")]
    [InlineData("while (true) { copy = []; if (a) break; } _kept.Add(copy);")]
    [InlineData("Range head = ..8; _kept.Add(copy[head]);")]
    [InlineData("_kept.Add(copy[(this._kept.Count)..(_kept.Count + 8)]);")]
    public void OverwrittenOrSmallValue_IsNoFault(string body) => Assert.Equal(HolderState.Minor, StateOf(body));

    [Theory]
    [InlineData("try { Work(); copy = []; } catch (IOException) { } _kept.Add(copy);")]
    [InlineData("byte[] last = []; while (a) { _kept.Add(last); last = copy; }")]
    [InlineData("try { if (a) return; copy = []; } finally { _kept.Add(copy); }")]
    public void DefinitionThatMayReach_IsFollowed(string body) => Assert.Equal(HolderState.Uncounted, StateOf(body));

    [Theory]
    [InlineData("KeepPart(..8);", true)]
    [InlineData("KeepPart(..8); KeepPart(..id);", false)]
    public void RangeFromTheCallers_ProvesAFaultUnlessAllAreSmall(string body, bool isSmall) =>
        Assert.Equal(
            isSmall ? HolderState.Undecided : HolderState.Uncounted,
            StateOf(body + " void KeepPart(Range part) => _kept.Add(cache.Get(1).Data[part]);")
        );

    private static HolderState StateOf(string body) =>
        HolderRun.WorstStateIn(
            $$"""
            public class Service(ICache cache, MemoryTrace trace)
            {
                readonly List<byte[]> _kept = [];
                readonly Dictionary<int, byte[]> _byId = [];
                byte[]? _last;
                [CountsMemory] long _bytes;

                public void Run(int id, bool a, bool b)
                {
                    byte[] copy = cache.Get(id).Data.ToArray();
                    {{body}}
                }

                void Count(byte[] bytes) => trace.Add(bytes.Length);
                void CountIf(bool counts, byte[] bytes) { if (counts) Count(bytes); }
                void Keep(ref long total, int extra, byte[] bytes) => _kept.Add(bytes);
                static void Work() { }
                static void Fail() => throw new IOException();
            }
            """
        );
}
