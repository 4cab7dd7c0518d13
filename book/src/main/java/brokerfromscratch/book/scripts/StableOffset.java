package brokerfromscratch.book.scripts;

import static brokerfromscratch.recording.Choice.right;
import static brokerfromscratch.recording.Choice.wrong;

import brokerfromscratch.book.scenes.Card;
import brokerfromscratch.book.scenes.Card.Cell;
import brokerfromscratch.book.scenes.Card.Mark;
import brokerfromscratch.book.scenes.Card.State;
import brokerfromscratch.book.scenes.Cards;
import brokerfromscratch.book.scripts.FetchLoop.Received;
import brokerfromscratch.book.scripts.OneBroker.Stored;
import brokerfromscratch.recording.Recorder;
import brokerfromscratch.recording.Recording;
import brokerfromscratch.recording.Recording.Run;
import brokerfromscratch.recording.Scene;
import brokerfromscratch.recording.Stage;
import java.util.List;
import java.util.function.Predicate;
import minibroker.record.BatchBuilder;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.IsolationLevel;

/** Chapter 22: one transaction commits, one aborts and one stays open, for a consumer with each isolation level. */
final class StableOffset implements Stage {
    private static final String TOPIC = "alarms";
    private static final int COLUMNS = 5;
    private static final int STEP_MS = 10;

    private final Simulation simulation = new Simulation(22);
    private final OneBroker broker = new OneBroker(simulation, TOPIC);
    private final Recorder recorder = new Recorder(this);
    private final IsolationLevel isolation;
    private final FetchLoop consumer;

    private StableOffset(IsolationLevel isolation) {
        this.isolation = isolation;
        consumer = new FetchLoop(simulation, broker, new FetchLoop.Settings(TOPIC, isolation, 500, 0));
    }

    static Recording recording() {
        return new Recording("Three producers write to one partition", new StableOffset(IsolationLevel.READ_UNCOMMITTED).run(),
            new StableOffset(IsolationLevel.READ_COMMITTED).run());
    }

    private Run run() {
        write("A", "x");
        recorder.step("Producer A writes `x` in a transaction. Nobody knows yet whether it will count.",
            "alarms-0: x (from A) is open; alarms-0: high watermark 1; alarms-0: last stable offset 0");
        write("B", "y");
        recorder.step("B writes `y` in another transaction. The high watermark moves on, but the last stable offset does not.",
            "alarms-0: y (from B) is open; alarms-0: high watermark 2; alarms-0: last stable offset 0");
        end("B", true);
        broker.replicate(TOPIC);
        recorder.still("B commits `y`. A's transaction is still open, so the last stable offset does not move.",
            "alarms-0: y (from B) is final; alarms-0: x (from A) is open; alarms-0: last stable offset 0");
        var isNaive = isolation == IsolationLevel.READ_UNCOMMITTED;
        var question = "A consumer with `" + isolation + "` fetches from offset 0. What does it get?";
        if (isNaive) {
            recorder.ask(question,
                right("x and y", "This consumer does not care whether a transaction is open."),
                wrong("Only y", "Only `y` is committed, but this consumer does not look at transactions."),
                wrong("Nothing", "The last stable offset limits only consumers with `read_committed`."));
        } else {
            recorder.ask(question,
                wrong("x and y", "A can still abort `x`, and a delivery cannot be taken back."),
                wrong("Only y", "`y` is committed. But records are delivered in order, and `x` may still be committed, too."),
                right("Nothing", "The open `x` is at offset 0, and nothing may overtake it."));
        }
        consumer.fetch();
        if (isNaive) {
            readAll();
        } else {
            readStable();
        }
        return recorder.run(isolation.toString());
    }

    private void readAll() {
        recorder.step("It gets everything before the high watermark, and delivers `x` and `y` to its program.",
            "to consumer: offsets 0 to 2; consumer has x y");
        write("C", "z");
        recorder.step("C writes `z` in a third transaction. The consumer delivers that, too.", "consumer: z (read) is open");
        end("A", false);
        recorder.step("A aborts. So far, only the leader has this marker.",
            "alarms-0 has x y COMMIT z ABORT; alarms-0: high watermark 4");
        broker.replicate(TOPIC);
        recorder.step("The followers copy the marker. Now it is certain that `x` does not count.",
            "alarms-0: high watermark 5; alarms-0: x (from A) is void");
        recorder.still("A has aborted `x`, but the consumer delivered it long ago. The same can still happen to `z`.",
            "to consumer: offset 4; consumer: x (aborted) is wrong; consumer: z (read) is open");
    }

    private void readStable() {
        recorder.still("The consumer gets nothing from the last stable offset on. So even the committed `y` must wait for A.",
            "consumer: its Fetch waits; consumer has nothing");
        write("C", "z");
        simulation.runFor(STEP_MS);
        recorder.step("C writes `z` in a third transaction. The consumer still waits.",
            "alarms-0: z (from C) is open; consumer: its Fetch waits; consumer has nothing");
        end("A", false);
        simulation.runFor(STEP_MS);
        recorder.step("A aborts. So far, only the leader has this marker, so the last stable offset does not move.",
            "alarms-0 has x y COMMIT z ABORT; alarms-0: high watermark 4; alarms-0: last stable offset 0; consumer has nothing");
        broker.replicate(TOPIC);
        recorder.step("The followers copy the marker. The last stable offset moves to the next open transaction, which is C's.",
            "alarms-0: high watermark 5; alarms-0: last stable offset 3; alarms-0: z (from C) is open");
        recorder.still("A has aborted, so the broker answers up to C's open `z`. The consumer skips `x`, and delivers `y`.",
            "to consumer: offsets 0 to 2, skip A from 0; consumer has x y; consumer: x (skipped) is void; "
                + "consumer: y (read) is final");
    }

    /** The letter of a producer is also its id. */
    private void write(String producer, String value) {
        var batch = BatchBuilder.startingAt(0).producer(producer.charAt(0), (short) 0, 0).transactional();
        broker.write(TOPIC, batch, producer, value);
    }

    private void end(String producer, boolean isCommit) {
        broker.mark(TOPIC, producer.charAt(0), 0, isCommit);
    }

    @Override
    public Scene next(Predicate<Scene> isWanted) {
        simulation.runUntil(() -> isWanted.test(scene()), STEP_MS);
        var scene = scene();
        consumer.forgetMessage();
        return scene;
    }

    private Cards scene() {
        var log = broker.records(TOPIC);
        var offsets = broker.log(TOPIC).offsets();
        var stored = log.stream()
            .map(each -> each.cell(TOPIC, (each.header().isControl() ? "of " : "from ") + each.writer(), each.state())).toList();
        var received = consumer.received().stream().map(each -> cell(each, log.get(each.offset()))).toList();
        var status = consumer.waiting().isPresent() ? "its Fetch waits" : "";
        return new Cards(List.of(Card.of(FetchLoop.NAME, status, COLUMNS, received)),
            List.of(Card.of(TOPIC + "-0", "", COLUMNS, stored).withOffsets(
                new Mark("last stable offset", offsets.lastStableOffset()), new Mark("high watermark", offsets.highWatermark()))),
            consumer.lastMessage());
    }

    private static Cell cell(Received received, Stored record) {
        if (received.isSkipped()) {
            return record.cell(FetchLoop.NAME, "skipped", State.VOID);
        }
        return switch (record.state()) {
            case OPEN, FINAL -> record.cell(FetchLoop.NAME, "read", record.state());
            case VOID, WRONG -> record.cell(FetchLoop.NAME, "aborted", State.WRONG);
        };
    }
}
