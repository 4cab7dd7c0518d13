package workbook.operations;

import java.time.Duration;

/** Computes with doubles, and adds a fifth to each result. */
public final class Sizing {
    public static final int BATCH_BYTES = 16_384;
    private static final double RESERVE = 1.2;

    private final Workload load;
    private final double bytesPerSecond;
    private final double brokers;
    private final double replicas;

    public Sizing(Workload load, int brokers, int replicas) {
        this.load = load;
        this.bytesPerSecond = 1.0 * load.recordsPerSecond() * load.bytesPerRecord();
        this.brokers = brokers;
        this.replicas = replicas;
    }

    public int partitions(Duration outage, Duration catchUp) {
        var speed = load.recordsPerSecond() * (1 + 1.0 * outage.toMillis() / catchUp.toMillis());
        return (int) Math.ceil(RESERVE * speed / load.consumerPerSecond());
    }

    public long diskBytesPerBroker(int partitions, long segmentBytes) {
        var replica = bytesPerSecond * load.retention().toSeconds() / partitions + segmentBytes;
        return (long) (RESERVE * replica * Math.ceil(partitions * replicas / brokers));
    }

    public long bytesOutPerSecond() {
        return (long) (RESERVE * bytesPerSecond * (load.groups() + replicas - 1));
    }

    public long bufferBytes(int partitions, Duration outage) {
        return (long) (RESERVE * (bytesPerSecond * outage.toSeconds() + 1.0 * partitions * BATCH_BYTES));
    }
}
