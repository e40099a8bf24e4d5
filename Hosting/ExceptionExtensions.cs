namespace MemTrace.Hosting;

internal static class ExceptionExtensions
{
    extension(Exception exception)
    {
        /// <summary>Whether a failed allocation is its cause. Tasks, static constructors and serializers wrap that.</summary>
        public bool IsOutOfMemory =>
            exception is OutOfMemoryException || exception.InnerException?.IsOutOfMemory == true;
    }
}
