package minibroker.idempotence;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.UpTo;

/** The random calls of step 2, with batches of one record. The two producers have the ids {@code firstId} and the next. */
public final class ProducerStateCalls {
    private final SmallLog log = new SmallLog();
    private final long firstId;

    public ProducerStateCalls(@From(0) long firstId) {
        this.firstId = firstId;
    }

    public String send(@UpTo(1) int producer, @UpTo(1) int epoch, @UpTo(2) int sequence) {
        return log.send(firstId + producer, epoch, sequence, 1);
    }

    public String sendToFullDisk(@UpTo(1) int producer, @UpTo(1) int epoch, @UpTo(2) int sequence) {
        return log.sendToFullDisk(firstId + producer, epoch, sequence, 1);
    }

    public String sendWithoutId() {
        return log.send(-1, -1, -1, 1);
    }

    public String sendFromBroker() {
        return log.sendFromBroker(firstId, 0, -1, 1);
    }

    public void restart() {
        log.restart();
    }
}
