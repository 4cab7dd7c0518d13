package minibroker.produce;

import static java.nio.charset.StandardCharsets.UTF_8;

import brokerfromscratch.testkit.random.From;
import java.nio.ByteBuffer;

/** The random calls of step 2. */
public final class KeyCalls {
    public int partitionOf(String key, @From(1) int partitions) {
        return KeyPartitioner.partitionOf(key == null ? null : key.getBytes(UTF_8), partitions);
    }

    /** The key is the eight bytes of a number. */
    public int partitionOfNumber(long key, @From(1) int partitions) {
        return KeyPartitioner.partitionOf(ByteBuffer.allocate(8).putLong(key).array(), partitions);
    }
}
