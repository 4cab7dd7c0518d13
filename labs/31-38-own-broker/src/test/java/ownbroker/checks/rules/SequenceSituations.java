package ownbroker.checks.rules;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import ownbroker.checks.rules.Batches.Producer;

/** Lets several producers send new batches, retries and batches that are out of order to one partition. */
final class SequenceSituations extends Situations {
    private static final int REMEMBERED = 5;

    private final boolean testsOrder;
    private Yours sequences;
    private long endOffset;
    private boolean mayWrap;

    private record Stored(int first, int count, RecordBatch batch) {}

    /** A producer in its current epoch. */
    private static final class Sender {
        private final Producer producer;
        private final List<Stored> stored = new ArrayList<>();
        private int next;

        Sender(Producer producer) {
            this.producer = producer;
        }

        List<Stored> recent() {
            return stored.subList(Math.max(0, stored.size() - REMEMBERED), stored.size());
        }
    }

    SequenceSituations(Scenario test, String task) {
        super(test);
        Yours.need("Sequences", task);
        testsOrder = task.equals("requireNext");
    }

    void play() throws IOException {
        generate(600, () -> {
            sequences = Yours.create("Sequences");
            endOffset = dice.oneOf(0, 0, 100);
            mayWrap = dice.isInLastThird();
            var senders = new ArrayList<Sender>();
            var ids = dice.isInLastThird() && dice.oneIn(2) ? dice.shuffled(List.of(0L, 7L, (1L << 32) + 7, Long.MAX_VALUE - 9))
                : List.of(7L, 8L, 9L);
            ids.subList(0, dice.size(1, 3)).forEach(id -> senders.add(new Sender(new Producer(id, (short) 0))));
            for (int left = dice.size(2, 24); left > 0; left--) {
                var index = dice.oneIn(2) ? 0 : dice.between(0, senders.size() - 1);
                var producer = senders.get(index).producer;
                if (dice.laterOneIn(20)) {
                    senders.set(index, new Sender(new Producer(producer.id(), (short) (producer.epoch() + 1))));
                }
                send(dice.oneIn(10) ? new Sender(Producer.WITHOUT_ID) : senders.get(index));
            }
        });
    }

    private void send(Sender sender) {
        var count = dice.laterOneIn(15) ? 130 : dice.size(1, 4);
        if (sender.producer == Producer.WITHOUT_ID) {
            // Without an id the number means nothing, so a client may send any.
            arrive(sender, dice.laterOneIn(3) ? dice.oneOf(0, 4) : RecordBatch.NO_SEQUENCE, count);
        } else if (dice.laterOneIn(25)) {
            tell("A faulty client has an id, but doesn't number its next batch.");
            arrive(sender, RecordBatch.NO_SEQUENCE, count);
        } else if (mayWrap && sender.stored.isEmpty() && dice.oneIn(4)) {
            // One huge batch stands for a producer's first two billion records.
            arrive(sender, 0, Integer.MAX_VALUE - dice.between(0, 6));
        } else if (dice.oneIn(2)) {
            arrive(sender, sender.next, count);
        } else if (sender.stored.isEmpty() || dice.oneIn(3)) {
            arrive(sender, dice.oneIn(4) ? 0 : wrapped(sender.next + dice.oneOf(-2, -1, 1, 1, 2, 1_000)), count);
        } else {
            var earlier = dice.oneOf(sender.stored);
            var shift = dice.oneIn(4) ? dice.oneOf(-1, 1) : 0;
            var extra = dice.oneIn(4) ? dice.oneOf(-1, 1) : 0;
            arrive(sender, wrapped(earlier.first() + shift), Math.max(1, earlier.count() - shift + extra));
        }
    }

    /** The number before 0 is 2147483647. It comes last, so that a story shows it only if small numbers have passed. */
    private int wrapped(int sequence) {
        return mayWrap ? sequence & Integer.MAX_VALUE : Math.max(0, sequence);
    }

    /** Does what {@code Partition.append} does, but calls only the task that is being tested. */
    private void arrive(Sender sender, int first, int count) {
        var batch = Batches.viewOf(Batches.of(0, sender.producer, first, count, 5, Compression.NONE));
        var original = sender.recent().stream().filter(each -> each.first() == first && each.count() == count).findFirst();
        if (testsOrder && original.isPresent()) {
            return;
        }
        var isNext = !batch.hasProducerId() || first == sender.next && original.isEmpty();
        tell(batch.hasProducerId() ? "Producer %d, in epoch %d, sends the numbers %d to %d."
            : "A producer without an id sends a batch whose baseSequence() is %3$d.",
            sender.producer.id(), sender.producer.epoch(), first, batch.lastSequence());
        if (testsOrder) {
            expectOrder(sender, batch, isNext);
        } else {
            expectOriginal(batch, original.map(Stored::batch));
        }
        expectQueue(sender, batch);
        if (isNext) {
            tell("  That batch is stored at offset %d.", endOffset);
            sequences.call("remember", batch);
            batch.setLastOffset(endOffset + count - 1);
            endOffset += count;
            sender.stored.add(new Stored(first, count, batch));
            sender.next = wrapped(first + count);
        }
    }

    private void expectOrder(Sender sender, RecordBatch batch, boolean isNext) {
        expect("the error", isNext ? Errors.NONE : Errors.OUT_OF_ORDER_SEQUENCE_NUMBER,
            Scenario.errorOf(() -> sequences.call("requireNext", batch)),
            !batch.hasProducerId() ? "A producer with enable.idempotence=false has no id, so its numbers mean nothing."
                : isNext ? "This batch keeps the producer's records in order, with none missing and none twice."
                : "In this epoch, the producer's next record has the number " + sender.next + ".");
    }

    private void expectOriginal(RecordBatch batch, Optional<RecordBatch> expected) {
        var found = (Optional<?>) sequences.call("originalOf", batch);
        expect("its original", inWords(expected), found == null ? null : inWords(found),
            expected.isPresent() ? "This is a retry, and the producer needs the offset of the stored copy."
                : "None of this producer's last five batches has exactly these records, so you would drop them.");
    }

    private static String inWords(Optional<?> batch) {
        return batch.map(each -> "the batch at offset " + ((RecordBatch) each).baseOffset()).orElse("none");
    }

    private void expectQueue(Sender sender, RecordBatch batch) {
        var queue = ((Collection<?>) sequences.call("fromSameProducer", batch)).stream();
        expect("the first numbers of its remembered batches", sender.recent().stream().map(Stored::first).toList(),
            queue.map(each -> ((RecordBatch) each).baseSequence()).toList(), "Only remember may change the queue.");
    }
}
