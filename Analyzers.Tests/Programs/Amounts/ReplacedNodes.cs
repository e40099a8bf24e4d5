namespace NewValueKeepsOldSize.Faulty
{
    sealed record Page(int Id, byte[] Data, int Hits = 0);

    class Lru
    {
        readonly Dictionary<int, LinkedListNode<Page>> _index = [];
        readonly LinkedList<Page> _order = new();

        [CountsMemory]
        long _bytes;

        public void Add(Page item)
        {
            _index.Add(item.Id, _order.AddFirst(item));
            _bytes += item.Data.Length;
        }

        public void Replace(Page page)
        {
            if (!_index.TryGetValue(page.Id, out var node))
                return;
            _order.Remove(node);
            _order.AddFirst(node);
            node.Value = page; // MT2008
        }

        void Drop(LinkedListNode<Page> node)
        {
            _order.Remove(node);
            _index.Remove(node.Value.Id);
            _bytes -= node.Value.Data.Length;
        }

        public void DropOldest() => Drop(_order.Last!);
    }
}

namespace MemberThatUsesOnlyTheIndex.Faulty
{
    sealed record Page(int Id, byte[] Data, int Hits = 0);

    class Lru
    {
        readonly Dictionary<int, LinkedListNode<Page>> _index = [];
        readonly LinkedList<Page> _order = new();

        [CountsMemory]
        long _bytes;

        public void Add(Page item)
        {
            _index.Add(item.Id, _order.AddFirst(item));
            _bytes += item.Data.Length;
        }

        public void Replace(Page page)
        {
            if (!_index.TryGetValue(page.Id, out var node))
                return;
            node.Value = page; // MT5001
        }

        void Drop(LinkedListNode<Page> node)
        {
            _order.Remove(node);
            _index.Remove(node.Value.Id);
            _bytes -= node.Value.Data.Length;
        }

        public void DropOldest() => Drop(_order.Last!);
    }
}

namespace DifferenceIsAdded.Correct
{
    sealed record Page(int Id, byte[] Data, int Hits = 0);

    class Lru
    {
        readonly Dictionary<int, LinkedListNode<Page>> _index = [];
        readonly LinkedList<Page> _order = new();

        [CountsMemory]
        long _bytes;

        public void Add(Page item)
        {
            _index.Add(item.Id, _order.AddFirst(item));
            _bytes += item.Data.Length;
        }

        public void Replace(Page page)
        {
            if (!_index.TryGetValue(page.Id, out var node))
                return;
            _bytes += page.Data.Length - node.Value.Data.Length;
            node.Value = page;
        }

        void Drop(LinkedListNode<Page> node)
        {
            _order.Remove(node);
            _index.Remove(node.Value.Id);
            _bytes -= node.Value.Data.Length;
        }

        public void DropOldest() => Drop(_order.Last!);
    }
}

namespace NewValueHasTheSameBytes.Correct
{
    sealed record Page(int Id, byte[] Data, int Hits = 0);

    class Lru
    {
        readonly Dictionary<int, LinkedListNode<Page>> _index = [];
        readonly LinkedList<Page> _order = new();

        [CountsMemory]
        long _bytes;

        public void Add(Page item)
        {
            _index.Add(item.Id, _order.AddFirst(item));
            _bytes += item.Data.Length;
        }

        public void Replace(Page page)
        {
            if (!_index.TryGetValue(page.Id, out var node))
                return;
            _order.Remove(node);
            _order.AddFirst(node);
            node.Value = node.Value with { Hits = node.Value.Hits + 1 };
        }

        void Drop(LinkedListNode<Page> node)
        {
            _order.Remove(node);
            _index.Remove(node.Value.Id);
            _bytes -= node.Value.Data.Length;
        }

        public void DropOldest() => Drop(_order.Last!);
    }
}

namespace DroppedNodeIsUsedAgain.Correct
{
    sealed record Page(int Id, byte[] Data, int Hits = 0);

    class Lru
    {
        readonly Dictionary<int, LinkedListNode<Page>> _index = [];
        readonly LinkedList<Page> _order = new();

        [CountsMemory]
        long _bytes;

        public void Add(Page item)
        {
            _index.Add(item.Id, _order.AddFirst(item));
            _bytes += item.Data.Length;
        }

        public void Replace(Page page)
        {
            if (!_index.TryGetValue(page.Id, out var node))
                return;
            Drop(node);
            node.Value = page;
            _order.AddFirst(node);
            _index.Add(page.Id, node);
            _bytes += page.Data.Length;
        }

        void Drop(LinkedListNode<Page> node)
        {
            _order.Remove(node);
            _index.Remove(node.Value.Id);
            _bytes -= node.Value.Data.Length;
        }

        public void DropOldest() => Drop(_order.Last!);
    }
}
