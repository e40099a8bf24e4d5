namespace BorrowerChangesAnEntry.Correct
{
    public sealed class Mail
    {
        public byte[] Body { get; set; } = [];
        public List<byte[]> Parts { get; } = [];
        public List<int> Readers { get; } = [];

        [MemoryBytes]
        public long Size => Body.Length + Parts.Sum(part => part.Length);

        public void Attach(byte[] part) => Parts.Add(part);
    }

    public sealed class Mailbox
    {
        private readonly Dictionary<int, Mail> _mails = [];

        [CountsMemory]
        private long _bytes;

        [LendsMemory(GrowingOnly = true)]
        public Mail Get(int id) => _mails[id];

        public void Add(int id, Mail mail)
        {
            _mails.Add(id, mail);
            _bytes += mail.Size;
        }

        public void Evict(int id)
        {
            if (_mails.Remove(id, out var mail))
                _bytes -= mail.Size;
        }
    }

    public sealed class Reader(Mailbox mailbox)
    {
        public void MarkAsRead(int id, int reader) => mailbox.Get(id).Readers.Add(reader);
    }

    public sealed class Patcher(Mailbox mailbox)
    {
        public void SetFlags(int id, byte flags) => mailbox.Get(id).Body[0] = flags;
    }

    public sealed class Drafter(Mailbox mailbox)
    {
        public Mail Draft(int id)
        {
            var draft = new Mail();
            draft.Attach(new byte[mailbox.Get(id).Body.Length]);
            return draft;
        }
    }

    public sealed class Reinserter(Mailbox mailbox)
    {
        public void Quote(int id)
        {
            var mail = mailbox.Get(id);
            mailbox.Evict(id);
            mail.Parts.Add(mail.Body); // MT5001
            mailbox.Add(id, mail);
        }
    }
}

namespace BorrowerChangesAnEntry.Faulty
{
    public sealed class Mail
    {
        public byte[] Body { get; set; } = [];
        public List<byte[]> Parts { get; } = [];
        public List<int> Readers { get; } = [];

        [MemoryBytes]
        public long Size => Body.Length + Parts.Sum(part => part.Length);

        public void Attach(byte[] part) => Parts.Add(part);
    }

    public sealed class Mailbox
    {
        private readonly Dictionary<int, Mail> _mails = [];

        [CountsMemory]
        private long _bytes;

        [LendsMemory(GrowingOnly = true)]
        public Mail Get(int id) => _mails[id];

        public void Add(int id, Mail mail)
        {
            _mails.Add(id, mail);
            _bytes += mail.Size;
        }

        public void Evict(int id)
        {
            if (_mails.Remove(id, out var mail))
                _bytes -= mail.Size;
        }
    }

    public sealed class Quoter(Mailbox mailbox)
    {
        public void Quote(int id)
        {
            var mail = mailbox.Get(id);
            mail.Parts.Add(mail.Body); // MT2008
        }
    }

    public sealed class Forwarder(Mailbox mailbox)
    {
        public void Forward(int from, int to) => mailbox.Get(to).Attach(mailbox.Get(from).Body); // MT2008
    }

    public sealed class Editor(Mailbox mailbox)
    {
        public void Edit(int id, byte[] body) => mailbox.Get(id).Body = body; // MT5001

        public void Strip(int id) => mailbox.Get(id)?.Parts.Clear(); // MT5001
    }
}
