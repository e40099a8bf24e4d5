namespace AFlagThatTheConstructorSets.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Page : IDisposable
    {
        private readonly byte[] _bytes = ArrayPool<byte>.Shared.Rent(8);
        private bool _isOpen;

        public Page() => _isOpen = true;

        public void Dispose() // MT3004
        {
            if (_isOpen)
                return;
            _isOpen = false;
            ArrayPool<byte>.Shared.Return(_bytes);
        }
    }
}

namespace AFlagThatTheConstructorSets.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Page : IDisposable
    {
        private readonly byte[] _bytes = ArrayPool<byte>.Shared.Rent(8);
        private bool _isOpen;

        public Page() => _isOpen = true;

        public void Dispose()
        {
            if (!_isOpen)
                return;
            _isOpen = false;
            ArrayPool<byte>.Shared.Return(_bytes);
        }
    }
}

namespace AStateThatOnlyTheDisposalReaches
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    internal static class Outer
    {
        private sealed class Reader : IDisposable
        {
            private readonly byte[] _bytes = ArrayPool<byte>.Shared.Rent(8);
            private Phase _phase;

            private enum Phase
            {
                New,
                Reading,
                Done,
                Disposed,
            }

            public void Read(Stream input) => _phase = input.Read(_bytes) == 0 ? Phase.Done : Phase.Reading;

            public void Dispose()
            {
                if (_phase >= Phase.Disposed)
                    return;
                _phase = Phase.Disposed;
                ArrayPool<byte>.Shared.Return(_bytes);
            }
        }
    }
}

namespace AHandleThatAHelperOfTheDisposalClears
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    internal static class Outer
    {
        private sealed class Reader(Stream input) : IDisposable
        {
            private readonly byte[] _bytes = ArrayPool<byte>.Shared.Rent(8);
            private Stream? _input = input;

            public void Dispose()
            {
                if (_input is not null)
                    Close();
            }

            private void Close()
            {
                _input = null;
                ArrayPool<byte>.Shared.Return(_bytes);
            }
        }
    }
}

namespace AnotherMemberSetsTheFlagToo.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Page : IDisposable
    {
        private readonly byte[] _bytes = ArrayPool<byte>.Shared.Rent(8);
        private bool _isClosed;

        public void Fail() => _isClosed = true;

        public void Dispose() // MT3004
        {
            if (_isClosed)
                return;
            _isClosed = true;
            ArrayPool<byte>.Shared.Return(_bytes);
        }
    }
}
