package minibroker.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/** {@code lab diagnose 21}: shows what a coordinator with a bug answers to two monitors, and which markers it writes. */
final class Puzzle {
    private final Map<String, List<String>> logs = new TreeMap<>();
    private final Map<String, Integer> epochs = new TreeMap<>();
    private Transaction transaction = Transaction.NEW;

    private Puzzle(String title) {
        System.out.printf("%n%s%n", title);
        start("A");
    }

    public static void main(String[] arguments) {
        System.out.println("The monitors A and B have the same transactional id. Each day begins with empty logs.");
        new Puzzle("Monday").commit();
        new Puzzle("Tuesday").pause();
        new Puzzle("Wednesday").restartAfterCommit();
        new Puzzle("Thursday").zombie();
    }

    private void commit() {
        send("A", "alarms");
        send("A", "tickets");
        end("A", true);
        showLogs();
    }

    private void pause() {
        send("A", "alarms");
        System.out.println("  A pauses for longer than its timeout");
        transaction = TransactionStateMachine.timedOut(transaction);
        writeMarkers();
        if (send("A", "tickets")) {
            end("A", true);
        }
        showLogs();
    }

    private void restartAfterCommit() {
        send("A", "alarms");
        end("A", true);
        start("B");
        showLogs();
    }

    private void zombie() {
        start("B");
        send("B", "alarms");
        end("A", false);
        end("B", true);
        showLogs();
    }

    private void start(String monitor) {
        var decision = TransactionStateMachine.start(transaction);
        if (decision.error() == Errors.CONCURRENT_TRANSACTIONS) {
            transaction = decision.next();
            writeMarkers();
            decision = TransactionStateMachine.start(transaction);
        }
        apply(monitor + " starts", decision);
        epochs.put(monitor, transaction.epoch());
    }

    private boolean send(String monitor, String topic) {
        var decision = TransactionStateMachine.add(transaction, epochs.get(monitor), List.of(new TopicPartition(topic, 0)));
        apply(monitor + " writes to " + topic, decision);
        if (decision.error() != Errors.NONE) {
            return false;
        }
        logs.computeIfAbsent(topic, name -> new ArrayList<>()).add("record of " + monitor);
        return true;
    }

    private void end(String monitor, boolean commit) {
        apply(monitor + (commit ? " commits" : " aborts"), TransactionStateMachine.end(transaction, epochs.get(monitor), commit));
    }

    private void apply(String request, Decision decision) {
        transaction = decision.next();
        System.out.printf("  %-24s%s%n", request, decision.error() == Errors.NONE ? "ok" : decision.error());
    }

    private void writeMarkers() {
        if (transaction.state().isPrepared()) {
            var marker = transaction.state().isCommitted() ? "COMMIT" : "ABORT";
            transaction.partitions().forEach(partition -> logs.get(partition.topic()).add(marker));
            transaction = TransactionStateMachine.markersWritten(transaction);
        }
    }

    private void showLogs() {
        writeMarkers();
        logs.forEach((topic, log) -> System.out.printf("  %-24s%s%n", "log of " + topic, log));
    }
}
