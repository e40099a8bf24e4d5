namespace Enum_SwitchReportsSameMember.Correct
{
    enum Phase
    {
        Idle,
        Copy,
        Apply,
    }

    class C
    {
        public void M(Cache cache, Trace trace, Phase phase)
        {
            Batch? batch = null;
            if (phase == Phase.Copy)
                batch = cache.Take();
            switch (phase)
            {
                case Phase.Apply:
                    break;
                case Phase.Copy:
                    trace.Report(batch!);
                    break;
            }
        }
    }
}

namespace Enum_SwitchReportsOtherMember.Faulty
{
    enum Phase
    {
        Idle,
        Copy,
        Apply,
    }

    class C
    {
        public void M(Cache cache, Trace trace, Phase phase)
        {
            Batch? batch = null;
            if (phase == Phase.Copy)
                batch = cache.Take(); // MT1001
            switch (phase)
            {
                case Phase.Apply:
                    trace.Report(batch!);
                    break;
                case Phase.Copy:
                    break;
            }
        }
    }
}

namespace Switch_WithDefault.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, int mode)
        {
            var batch = cache.Take();
            switch (mode)
            {
                case 0:
                case 1:
                    trace.Report(batch);
                    break;
                default:
                    trace.Add(batch.TotalBytes); // MT1009
                    break;
            }
        }
    }
}

namespace Switch_WithoutDefault.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, int mode)
        {
            var batch = cache.Take(); // MT1002
            switch (mode)
            {
                case 0:
                case 1:
                    trace.Report(batch);
                    break;
                case 2:
                    trace.Add(batch.TotalBytes);
                    break;
            }
        }
    }
}

namespace SwitchExpression_BothCopyingArmsReported.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, int mode)
        {
            var batch = mode switch
            {
                0 => cache.Take(),
                1 => cache.Take(0, 5),
                _ => null,
            };
            if (mode is 0 or 1)
                trace.Report(batch!);
        }
    }
}

namespace SwitchExpression_SecondArmForgotten.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, int mode)
        {
            var batch = mode switch
            {
                0 => cache.Take(),
                1 => cache.Take(0, 5), // MT1001
                _ => null,
            };
            if (mode is 0)
                trace.Report(batch!);
        }
    }
}

namespace Pattern_SwitchOnNullOrEmpty.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            switch (cache.TakeOrNull())
            {
                case null or { IsEmpty: true }:
                    break;
                case var batch:
                    trace.Report(batch);
                    break;
            }
        }
    }
}

namespace Pattern_SwitchOnNullOrSingle.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            switch (cache.TakeOrNull()) // MT1002
            {
                case null or { Count: 1 }:
                    break;
                case var batch:
                    trace.Report(batch);
                    break;
            }
        }
    }
}

namespace SwitchExpression_EveryArmNamesTheCopy.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, bool own)
        {
            var batch = cache.Take();
            trace.Report(
                own switch
                {
                    true => batch,
                    false => batch.Named("other"),
                }
            );
        }
    }
}

namespace SwitchExpression_ArmSubstitutesUncopied.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, bool own)
        {
            var batch = cache.Take(); // MT1002
            trace.Report(
                own switch
                {
                    true => batch,
                    false => cache.Peek(),
                }
            );
        }
    }
}

namespace SwitchOnTheCount.Correct
{
    public sealed class Counted(Cache cache, Trace trace)
    {
        public string Describe()
        {
            var batch = cache.Take();
            switch (batch.Count)
            {
                case 0:
                    return "nothing";
                case 1:
                    trace.Report(batch);
                    return $"entry {batch.FirstIndex}";
                default:
                    trace.Report(batch);
                    return $"{batch.Count} entries";
            }
        }
    }
}

namespace SwitchOnTheCount.Faulty
{
    public sealed class Counted(Cache cache, Trace trace)
    {
        public string Describe()
        {
            var batch = cache.Take(); // MT1002
            switch (batch.Count)
            {
                case 0:
                    return "nothing";
                case 1:
                    return $"entry {batch.FirstIndex}";
                default:
                    trace.Report(batch);
                    return $"{batch.Count} entries";
            }
        }
    }
}

namespace OneOfTwoValues.Correct
{
    public sealed class Reader(Cache cache, Trace trace)
    {
        public void Run(int n)
        {
            Batch? b = null;
            switch (n)
            {
                case 1:
                case 2:
                    b = cache.Take();
                    break;
            }
            if (n is >= 1 and <= 2)
                trace.Report(b!);
        }
    }
}

namespace OneOfTwoValues.Faulty
{
    public sealed class Reader(Cache cache, Trace trace)
    {
        public void Run(int n)
        {
            Batch? b = null;
            switch (n)
            {
                case 1:
                case 2:
                case 4:
                    b = cache.Take(); // MT1002
                    break;
            }
            if (n is >= 1 and <= 2)
                trace.Report(b!);
        }
    }
}

namespace SwitchExpressionOverTuple.Correct
{
    class Chooser
    {
        public int Choose(Cache cache, Trace trace, bool hot, bool remote)
        {
            var picked = (hot, remote) switch
            {
                (true, _) => cache.Take(),
                (false, true) => cache.Take(1, 9),
                _ => null,
            };
            if (picked is null)
                return 0;
            if (hot || remote)
                trace.Report(picked);
            return picked.Count;
        }
    }
}

namespace SwitchExpressionOverTuple.Faulty
{
    class Chooser
    {
        public int Choose(Cache cache, Trace trace, bool hot, bool remote)
        {
            var picked = (hot, remote) switch
            {
                (true, _) => cache.Take(),
                (false, true) => cache.Take(1, 9), // MT1001
                _ => null,
            };
            if (picked is null)
                return 0;
            if (hot)
                trace.Report(picked);
            return picked.Count;
        }
    }
}

namespace SwitchOnTheCopyItself_EmptyOwesNothing.Correct
{
    class C
    {
        public string M(Cache cache, Trace trace)
        {
            var batch = cache.TakeOrNull();
            return batch switch
            {
                null => "none",
                { Count: 0 } => "empty",
                { Count: 1 } => Counted("one"),
                _ => Counted("many"),
            };
            string Counted(string text)
            {
                trace.Report(batch);
                return text;
            }
        }
    }
}

namespace SwitchOnTheCopyItself_OneIsNotNothing.Faulty
{
    class C
    {
        public string M(Cache cache, Trace trace)
        {
            var batch = cache.TakeOrNull(); // MT1002
            return batch switch
            {
                null => "none",
                { Count: 0 } => "empty",
                { Count: 1 } => "one",
                _ => Counted("many"),
            };
            string Counted(string text)
            {
                trace.Report(batch);
                return text;
            }
        }
    }
}

namespace SwitchExpressionDefaultThrows.Correct
{
    public sealed class Codec(Cache cache, Trace trace)
    {
        public int Width(byte version)
        {
            var batch = cache.Take();
            var width = version switch
            {
                1 => 4,
                2 => 8,
                _ => 16,
            };
            trace.Report(batch);
            return width * batch.Count;
        }
    }
}

namespace SwitchExpressionDefaultThrows.Faulty
{
    public sealed class Codec(Cache cache, Trace trace)
    {
        public int Width(byte version)
        {
            var batch = cache.Take(); // MT1002
            var width = version switch
            {
                1 => 4,
                2 => 8,
                _ => throw new NotSupportedException(),
            };
            trace.Report(batch);
            return width * batch.Count;
        }
    }
}

namespace SwitchStatementWithGuardsAndDefault.Correct
{
    class Router
    {
        public string Route(Cache cache, Trace hot, Trace cold, int level, bool urgent)
        {
            var batch = cache.Take();
            switch (level)
            {
                case < 0:
                    hot.Report(batch);
                    return "negative";
                case 0 when urgent:
                    hot.Report(batch);
                    return "urgent";
                case 1 or 2:
                    cold.Report(batch);
                    return "cold";
                default:
                    cold.Report(batch);
                    return "rest";
            }
        }
    }
}

namespace SwitchStatementWithoutDefault.Faulty
{
    class Router
    {
        public string Route(Cache cache, Trace hot, Trace cold, int level, bool urgent)
        {
            var batch = cache.Take(); // MT1002
            switch (level)
            {
                case < 0:
                    hot.Report(batch);
                    return "negative";
                case 0 when urgent:
                    hot.Report(batch);
                    return "urgent";
                case 1 or 2:
                    cold.Report(batch);
                    return "cold";
            }
            return "rest";
        }
    }
}

namespace String_CountedInEveryArm.Correct
{
    interface IPageCache
    {
        [TracksMemory]
        string Read(string key);
    }

    interface ITextMeter
    {
        void Count([ReportsMemory] string text);
    }

    sealed class Pages(IPageCache cache, ITextMeter meter)
    {
        public string? Title(string key)
        {
            var text = cache.Read(key);
            switch (text.IndexOf('\n'))
            {
                case < 0:
                    meter.Count(text);
                    return null;
                case 0:
                    meter.Count(text);
                    return "";
                case var end:
                    meter.Count(text);
                    return $"{key}: {end}";
            }
        }
    }
}

namespace String_OneArmForgets.Faulty
{
    interface IPageCache
    {
        [TracksMemory]
        string Read(string key);
    }

    interface ITextMeter
    {
        void Count([ReportsMemory] string text);
    }

    sealed class Pages(IPageCache cache, ITextMeter meter)
    {
        public string? Title(string key)
        {
            var text = cache.Read(key);
            switch (text.IndexOf('\n')) // MT5001
            {
                case < 0:
                    meter.Count(text);
                    return null;
                case 0:
                    return "";
                case var end:
                    meter.Count(text);
                    return $"{key}: {end}";
            }
        }
    }
}

namespace SwitchExpression_BoolOfZeroBytesTestedLater.Correct
{
    class Chunk
    {
        [MemoryBytes]
        public long Bytes { get; init; }
    }

    class Shelf
    {
        [TracksMemory]
        public Chunk Copy() => new();
    }

    class Meter
    {
        public void Charge([ReportsMemory] Chunk chunk) { }
    }

    class C
    {
        public bool M(Shelf shelf, Meter meter)
        {
            var chunk = shelf.Copy();
            var worth = chunk switch
            {
                { Bytes: 0 } => false,
                _ => true,
            };
            if (worth)
                meter.Charge(chunk);
            return worth;
        }
    }
}

namespace SwitchExpression_BoolOfFewBytesTestedLater.Faulty
{
    class Chunk
    {
        [MemoryBytes]
        public long Bytes { get; init; }
    }

    class Shelf
    {
        [TracksMemory]
        public Chunk Copy() => new();
    }

    class Meter
    {
        public void Charge([ReportsMemory] Chunk chunk) { }
    }

    class C
    {
        public bool M(Shelf shelf, Meter meter)
        {
            var chunk = shelf.Copy(); // MT1002
            var worth = chunk switch
            {
                { Bytes: < 512 } => false,
                _ => true,
            };
            if (worth)
                meter.Charge(chunk);
            return worth;
        }
    }
}

namespace SwitchArm_ReportsInExpression.Correct
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public int M(int kind)
        {
            int Charge(Batch b)
            {
                trace.Report(b);
                return b.Count;
            }
            return kind switch
            {
                0 => Charge(cache.Take(0, 1)),
                1 => Charge(cache.Take(1, 2)),
                _ => 0,
            };
        }
    }
}

namespace SwitchArm_OneArmOnlyCounts.Faulty
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public int M(int kind)
        {
            int Charge(Batch b)
            {
                trace.Report(b);
                return b.Count;
            }
            return kind switch
            {
                0 => Charge(cache.Take(0, 1)),
                1 => cache.Take(1, 2).Count, // MT1001
                _ => 0,
            };
        }
    }
}

namespace RangeOfTermsWithRelationalPatterns.Correct
{
    class Ranks
    {
        public string Rank(Cache cache, Trace trace, int score)
        {
            var batch = score is > 0 and < 100 ? cache.Take() : null;
            var rank = score switch
            {
                <= 0 => "none",
                < 100 => Charge("ordinary"),
                _ => "beyond",
            };
            return rank;
            string Charge(string name)
            {
                trace.Report(batch!);
                return name;
            }
        }
    }
}

namespace RangeOfTermsWithRelationalPatterns.Faulty
{
    class Ranks
    {
        public string Rank(Cache cache, Trace trace, int score)
        {
            var batch = score is > 0 and < 100 ? cache.Take() : null; // MT1002
            var rank = score switch
            {
                <= 0 => "none",
                < 90 => Charge("ordinary"),
                < 100 => "best",
                _ => "beyond",
            };
            return rank;
            string Charge(string name)
            {
                trace.Report(batch!);
                return name;
            }
        }
    }
}
