using MemTrace.Tool.HeapDumps.Graph;

namespace MemTrace.Tool.Tests.HeapDumps;

public sealed class ClassSizesTests
{
    [Fact]
    public void ObjectsOfAField_IncludeThoseWhereItIsNull_AndThoseOfASubclass()
    {
        var (heap, field) = (new TestHeap(), TestHeap.Field("Node", "_data"));
        heap.Object("Node", ("_data", heap.Buffer(1)));
        heap.Object("Node");
        heap.Refer(heap.Object("Leaf"), heap.Buffer(1), field);
        heap.Object("Leaf");
        heap.Object("Other");

        Assert.Equal(4, ClassSizes.OfFields(heap.ToGraph())[field]);
    }
}
