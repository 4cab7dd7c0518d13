package minibroker.produce;

import static java.nio.charset.StandardCharsets.UTF_8;

import brokerfromscratch.testkit.random.From;
import java.nio.ByteBuffer;

/** The random calls of step 2. */
public final class KeyCalls {
    private final ByteBuffer number = ByteBuffer.allocate(Long.BYTES);

    public int partitionOf(String key, @From(1) int partitions) {
        return KeyPartitioner.partitionOf(key == null ? null : key.getBytes(UTF_8), partitions);
    }

    /** The key is the eight bytes of a number. Each call writes them into the same array, as a serializer may. */
    public int partitionOfNumber(long key, @From(1) int partitions) {
        return KeyPartitioner.partitionOf(number.putLong(0, key).array(), partitions);
    }
}
