package workbook.operations;

import java.time.Duration;

/**
 * Predicts what a topic needs on a cluster.
 *
 * <p><b>Invariant:</b> each result is enough. It may have a reserve of up to half of what is needed.
 */
public final class Sizing {
    /** The default of the producer's {@code batch.size}. A batch takes this much of the buffer, also while it is nearly empty. */
    public static final int BATCH_BYTES = 16_384;

    // lesson-member::step1[]
    private final Workload load;
    private final int brokers;
    private final int replicas;

    // end::step1
    /** @param replicas of each partition, its leader included. They are spread over the brokers as evenly as possible */
    public Sizing(Workload load, int brokers, int replicas) {
        // lesson::step1[todo="keep them in fields of your own"]
        this.load = load;
        this.brokers = brokers;
        this.replicas = replicas;
        // end::step1
    }

    /** Returns partitions for a group that was down for {@code outage}, and must be up to date {@code catchUp} later. */
    public int partitions(Duration outage, Duration catchUp) {
        // lesson::step1[todo="how many records must the group process in that time, and how many can one consumer?"]
        // tag::partitions[]
        var records = load.recordsPerSecond() * outage.plus(catchUp).toSeconds();
        return (int) divideRoundingUp(records, load.consumerPerSecond() * catchUp.toSeconds());
        // end::partitions[]
        // end::step1
    }

    /** Returns the most bytes that the logs of this topic take on any one broker. */
    public long diskBytesPerBroker(int partitions, long segmentBytes) {
        // lesson::step1[todo="how large does one replica get, and how many are on the fullest broker?"]
        // tag::disk[]
        var retained = divideRoundingUp(bytesPerSecond() * load.retention().toSeconds(), partitions);
        var onFullestBroker = divideRoundingUp((long) partitions * replicas, brokers);
        return onFullestBroker * (retained + segmentBytes);
        // end::disk[]
        // end::step1
    }

    /** Returns the bytes of records that all brokers together send in a second. */
    public long bytesOutPerSecond() {
        // lesson::step1[todo="who fetches each record?"]
        // tag::network[]
        return bytesPerSecond() * (replicas - 1 + load.groups());
        // end::network[]
        // end::step1
    }

    /** Returns the {@code buffer.memory} of a producer that sends all records, and must not block while no broker responds. */
    public long bufferBytes(int partitions, Duration outage) {
        // lesson::step1[todo="what is in the buffer at the end of the outage?"]
        return bytesPerSecond() * outage.toSeconds() + (long) partitions * BATCH_BYTES;
        // end::step1
    }
    // lesson-member::step1[]

    private long bytesPerSecond() {
        return (long) load.recordsPerSecond() * load.bytesPerRecord();
    }

    private static long divideRoundingUp(long amount, long parts) {
        return (amount + parts - 1) / parts;
    }
    // end::step1
}
