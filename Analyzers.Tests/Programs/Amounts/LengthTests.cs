namespace LoopBoundIsNoRefusal.Faulty
{
    public interface IFiles
    {
        [TracksMemory]
        byte[] Copy(string name);
    }

    public sealed class Sender(IFiles files, int step)
    {
        public void Send(string name, Stream peer)
        {
            byte[] file = files.Copy(name); // MT1001
            for (int start = 0; start < file.Length; start += step)
                peer.Write(file, start, Math.Min(step, file.Length - start));
        }
    }
}
