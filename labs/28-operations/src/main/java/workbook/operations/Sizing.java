package workbook.operations;

import static minibroker.runtime.TodoError.todo;

import java.time.Duration;

/**
 * Predicts what a topic needs on a cluster.
 *
 * <p><b>Invariant:</b> each result is enough. It may have a reserve of up to half of what is needed.
 */
public final class Sizing {
    /** The default of the producer's {@code batch.size}. A batch takes this much of the buffer, also while it is nearly empty. */
    public static final int BATCH_BYTES = 16_384;

    /** @param replicas of each partition, its leader included. They are spread over the brokers as evenly as possible */
    public Sizing(Workload load, int brokers, int replicas) {
        throw todo("Lab 28, step 1: keep them in fields of your own");
    }

    /** Returns partitions for a group that was down for {@code outage}, and must be up to date {@code catchUp} later. */
    public int partitions(Duration outage, Duration catchUp) {
        throw todo("Lab 28, step 1: how many records must the group process in that time, and how many can one consumer?");
    }

    /** Returns the most bytes that the logs of this topic take on any one broker. */
    public long diskBytesPerBroker(int partitions, long segmentBytes) {
        throw todo("Lab 28, step 1: how large does one replica get, and how many are on the fullest broker?");
    }

    /** Returns the bytes of records that all brokers together send in a second. */
    public long bytesOutPerSecond() {
        throw todo("Lab 28, step 1: who fetches each record?");
    }

    /** Returns the {@code buffer.memory} of a producer that sends all records, and must not block while no broker responds. */
    public long bufferBytes(int partitions, Duration outage) {
        throw todo("Lab 28, step 1: what is in the buffer at the end of the outage?");
    }
}
