package workbook.operations;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.UpTo;
import java.time.Duration;

/** The random calls of step 1. Each result must be enough, and may have a reserve of up to half. */
public final class SizingCalls {
    private final Workload load;
    private final Sizing sizing;
    private final int brokers;
    private final int replicas;
    private final long bytesPerSecond;

    public SizingCalls(@From(1) @UpTo(3_000_000) int recordsPerSecond, @From(1) @UpTo(1_000) int bytesPerRecord,
            @From(600) @UpTo(604_800) int retentionSeconds, @From(1) @UpTo(4) int groups,
            @From(10) @UpTo(100_000) int consumerPerSecond, @From(1) @UpTo(5) int replicas, @UpTo(9) int moreBrokers) {
        this.load = new Workload(recordsPerSecond, bytesPerRecord, Duration.ofSeconds(retentionSeconds), groups,
            consumerPerSecond);
        this.brokers = replicas + moreBrokers;
        this.replicas = replicas;
        this.bytesPerSecond = (long) recordsPerSecond * bytesPerRecord;
        this.sizing = new Sizing(load, brokers, replicas);
    }

    public long partitions(@UpTo(100_000) int outageSeconds, @From(30) @UpTo(100_000) int catchUpSeconds) {
        var needed = roundedUp((long) load.recordsPerSecond() * (outageSeconds + catchUpSeconds),
            (long) load.consumerPerSecond() * catchUpSeconds);
        return enough(sizing.partitions(Duration.ofSeconds(outageSeconds), Duration.ofSeconds(catchUpSeconds)), needed, needed);
    }

    public long diskBytesPerBroker(@From(1) @UpTo(300) int partitions, @From(1_000) @UpTo(1L << 32) long segmentBytes) {
        var onFullest = roundedUp((long) partitions * replicas, brokers);
        var needed = onFullest * (bytesPerSecond * load.retention().toSeconds() / partitions + segmentBytes);
        var isExact = bytesPerSecond * load.retention().toSeconds() % partitions == 0;
        return enough(sizing.diskBytesPerBroker(partitions, segmentBytes), needed, isExact ? needed : needed + onFullest);
    }

    public long bytesOutPerSecond() {
        var needed = bytesPerSecond * (replicas - 1 + load.groups());
        return enough(sizing.bytesOutPerSecond(), needed, needed);
    }

    /** How full the batches are is not known. So at least the records must fit, in full batches of each partition. */
    public long bufferBytes(@From(1) @UpTo(300) int partitions, @From(1) @UpTo(100_000) int outageSeconds) {
        var bytes = bytesPerSecond * outageSeconds;
        var records = (long) load.recordsPerSecond() * outageSeconds;
        var ofEach = roundedUp(Math.max(1, records / partitions) * load.bytesPerRecord(), Sizing.BATCH_BYTES);
        var batches = (partitions == 1 ? 1 : Math.min(partitions, records) * ofEach) * Sizing.BATCH_BYTES;
        return enough(sizing.bufferBytes(partitions, Duration.ofSeconds(outageSeconds)),
            Math.max(bytes, batches), bytes + bytes / 10 + (long) partitions * Sizing.BATCH_BYTES);
    }

    /** Ignores a difference of a millionth, because right answers compute with doubles, too. */
    private static long enough(long found, long least, long mostNeeded) {
        var most = mostNeeded + (mostNeeded + 1) / 2;
        var rounding = roundedUp(Math.max(0, least - 1_000), 1_000_000);
        expect("its result", found)
            .toSatisfy(found >= least - rounding && found <= most + rounding, "from " + least + " to " + most,
                found < least ? "" : "This is enough, but all headroom together may add at most 50%, even for a small load. "
                    + "Rounding up to a multiple of the brokers, or room for a lost broker, can add more, so limit it.");
        return found;
    }

    private static long roundedUp(long amount, long parts) {
        return (amount + parts - 1) / parts;
    }
}
