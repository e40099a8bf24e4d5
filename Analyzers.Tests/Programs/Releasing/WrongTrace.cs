namespace InOneMember.Faulty
{
    public sealed class Item
    {
        [TracksMemory]
        public Item() { }

        [MemoryBytes]
        public long Size { get; private set; }
    }

    public sealed class Sender
    {
        public void Send(MemoryTrace reads, MemoryTrace writes)
        {
            var item = new Item();
            reads.Add(item.Size);
            writes.Subtract(item.Size); // MT2006
        }
    }
}

namespace ChildAndParent.Faulty
{
    public sealed class Item
    {
        [TracksMemory]
        public Item() { }

        [MemoryBytes]
        public long Size { get; private set; }
    }

    public sealed class Sender(MemoryTrace root)
    {
        public void Send()
        {
            var item = new Item();
            root.Child("send").Add(item.Size);
            root.Subtract(item.Size); // MT2006
        }
    }
}

namespace SameChildTwice.Correct
{
    public sealed class Item
    {
        [TracksMemory]
        public Item() { }

        [MemoryBytes]
        public long Size { get; private set; }
    }

    public sealed class Sender(MemoryTrace root)
    {
        public void Send()
        {
            var item = new Item();
            root.Child("send").Add(item.Size);
            root.Child("send").Subtract(item.Size);
        }
    }
}

namespace AcrossMembers.Faulty
{
    public sealed class Item
    {
        [TracksMemory]
        public Item() { }

        [MemoryBytes]
        public long Size { get; private set; }
    }

    public sealed class Store(MemoryTrace waiting, MemoryTrace running)
    {
        private readonly Queue<Item> _items = [];

        public void Put()
        {
            var item = new Item();
            waiting.Add(item.Size);
            _items.Enqueue(item);
        }

        public void Drop() => running.Subtract(_items.Dequeue().Size); // MT2006
    }
}

namespace MovedBetweenTraces.Correct
{
    public sealed class Item
    {
        [TracksMemory]
        public Item() { }

        [MemoryBytes]
        public long Size { get; private set; }
    }

    public sealed class Store(MemoryTrace waiting, MemoryTrace running)
    {
        private readonly Queue<Item> _waiting = [];
        private readonly Queue<Item> _running = [];

        public void Put()
        {
            var item = new Item();
            waiting.Add(item.Size);
            _waiting.Enqueue(item);
        }

        public void Start()
        {
            var item = _waiting.Dequeue();
            waiting.Subtract(item.Size);
            running.Add(item.Size);
            _running.Enqueue(item);
        }

        public void Finish() => running.Subtract(_running.Dequeue().Size);
    }
}
