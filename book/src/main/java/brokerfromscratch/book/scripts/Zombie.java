package brokerfromscratch.book.scripts;

import static brokerfromscratch.recording.Choice.right;
import static brokerfromscratch.recording.Choice.wrong;

import brokerfromscratch.recording.Recorder;
import brokerfromscratch.recording.Recording;
import brokerfromscratch.recording.Recording.Run;

/** Chapter 21: the two monitors of {@code lab break 21}, without and with transactions. */
final class Zombie {
    private static final String QUESTION = "A was not dead. It wakes up, and tries to write its ticket. Is the ticket stored?";

    private Zombie() {}

    static Recording recording() {
        return new Recording("A monitor freezes, is replaced, and comes back", without(), with());
    }

    private static Run without() {
        var monitors = new Monitors(false);
        var recorder = new Recorder(monitors);
        monitors.start("A");
        recorder.step("Monitor A starts. Container 7 is too warm, so it must write one alarm and one ticket.",
            "monitor A: runs; alarms-0 has nothing; tickets-0 has nothing");
        monitors.send("A", "alarm");
        recorder.step("A sends the alarm, which counts immediately.", "alarms-0: alarm (from A) is final");
        monitors.freeze("A");
        recorder.still("A freezes before the ticket. Half of its result counts.",
            "monitor A: frozen; alarms-0: alarms that count: 1; tickets-0: tickets that count: 0");
        monitors.start("B");
        recorder.step("Monitor B starts in its place. For the broker, B has nothing to do with A.", "monitor B: runs");
        monitors.send("B", "alarm");
        recorder.step("B does the unfinished work again, and begins with the alarm.", "alarms-0: alarm (from B) is final");
        monitors.send("B", "ticket");
        recorder.step("B sends the ticket, and is done.", "tickets-0: ticket (from B) is final");
        recorder.ask(QUESTION,
            right("Yes", "To the broker, A and B are two unrelated producers."),
            wrong("No", "Idempotence does not help: it finds only the retries of one producer, and B is another."));
        monitors.send("A", "ticket");
        recorder.step("Nobody knows that A was replaced, so its ticket is stored.", "tickets-0: ticket (from A) is final");
        recorder.still("B has done the work again, and A has woken up. One warm container has two alarms and two tickets.",
            "alarms-0: alarms that count: 2; tickets-0: tickets that count: 2");
        return recorder.run("No transactions");
    }

    private static Run with() {
        var monitors = new Monitors(true);
        var recorder = new Recorder(monitors);
        monitors.start("A");
        recorder.step("Monitor A starts, and gets epoch 0 from the coordinator. It must write one alarm and one ticket.",
            "to monitor A from coordinator: epoch 0; coordinator has EMPTY");
        monitors.send("A", "alarm");
        recorder.still("A asks the coordinator to add `alarms-0` to its list. Then it sends the alarm directly there.",
            "from monitor A to coordinator: add alarms-0; from monitor A to alarms-0: alarm; "
                + "coordinator: ONGOING (alarms-0) is open; alarms-0: alarm (epoch 0) is open");
        monitors.freeze("A");
        recorder.step("A freezes before the ticket. Its alarm is in the log, but does not count yet.",
            "monitor A: frozen, epoch 0; alarms-0 has alarm; alarms-0: alarms that count: 0");
        monitors.start("B");
        recorder.still("A is frozen, and B starts with the same transactional id. The coordinator raises the epoch, and aborts.",
            "monitor A: frozen, epoch 0; monitor B: waits; coordinator: epoch 1; coordinator has PREPARE_ABORT");
        monitors.writeMarkers();
        monitors.start("B");
        monitors.send("B", "alarm");
        recorder.step("The coordinator cancels A's alarm with a marker. Then B gets epoch 2, and sends the alarm again.",
            "alarms-0 has alarm ABORT alarm; alarms-0: alarm (epoch 0) is void; alarms-0: alarm (epoch 2) is open");
        monitors.send("B", "ticket");
        monitors.commit("B");
        recorder.still("After its alarm, B sends the ticket, and commits. The coordinator stores `PREPARE_COMMIT`: this decides.",
            "from monitor B to tickets-0: ticket; coordinator: PREPARE_COMMIT (alarms-0, tickets-0) is final");
        recorder.ask(QUESTION,
            wrong("Yes", "A does not know that it was replaced. But the coordinator does: the epoch is 2 now."),
            right("No", "Only the newest epoch of a transactional id may write."));
        monitors.send("A", "ticket");
        recorder.still("A wakes up, and asks to add `tickets-0`. It has epoch 0, so it is fenced, and its ticket is never sent.",
            "to monitor A from coordinator: PRODUCER_FENCED; monitor A: fenced, epoch 0; tickets-0 has ticket");
        monitors.writeMarkers();
        recorder.still("The coordinator writes a marker to each partition on its list. One alarm and one ticket count.",
            "coordinator has COMPLETE_COMMIT; alarms-0 has alarm ABORT alarm COMMIT; tickets-0 has ticket COMMIT; "
                + "alarms-0: alarms that count: 1; tickets-0: tickets that count: 1");
        return recorder.run("With transactions");
    }
}
