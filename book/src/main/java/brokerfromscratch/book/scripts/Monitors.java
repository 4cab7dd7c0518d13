package brokerfromscratch.book.scripts;

import brokerfromscratch.book.scenes.Card;
import brokerfromscratch.book.scenes.Card.Cell;
import brokerfromscratch.book.scenes.Card.State;
import brokerfromscratch.book.scenes.Cards;
import brokerfromscratch.book.scenes.Cards.Arrow;
import brokerfromscratch.book.scenes.Cards.Way;
import brokerfromscratch.book.scripts.OneBroker.Stored;
import brokerfromscratch.recording.Scene;
import brokerfromscratch.recording.Stage;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import minibroker.record.BatchBuilder;
import minibroker.simulator.Simulation;
import minibroker.transaction.Decision;
import minibroker.transaction.Transaction;
import minibroker.transaction.TransactionState;
import minibroker.transaction.TransactionStateMachine;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * The monitors A and B, which write to {@link OneBroker}. With transactions, the state machine of lab 21 decides each of their
 * requests, and the script says when the markers are written.
 */
final class Monitors implements Stage {
    private static final String COORDINATOR = "coordinator";
    private static final int PRODUCER_ID = 7;              // of their transactional id

    private final OneBroker broker = new OneBroker(new Simulation(21), "alarms", "tickets");
    private final boolean isTransactional;
    private final Map<String, String> doing = new TreeMap<>();
    private final Map<String, Integer> epochs = new TreeMap<>();
    private Transaction transaction = Transaction.NEW;
    private final Map<String, Arrow> lastMessages = new TreeMap<>();      // the coordinator's, and each kind of record

    Monitors(boolean isTransactional) {
        this.isTransactional = isTransactional;
    }

    void start(String monitor) {
        doing.put(monitor, "runs");
        if (isTransactional && accepts(monitor, "start", TransactionStateMachine.start(transaction))) {
            epochs.put(monitor, transaction.epoch());
            show(monitor, Way.RESPONSE, "epoch " + transaction.epoch());
        }
    }

    void freeze(String monitor) {
        doing.put(monitor, "frozen");
    }

    /** Sends an alarm or a ticket to the topic for it. Each monitor does that once, so the sequence number is 0. */
    void send(String monitor, String value) {
        var batch = BatchBuilder.startingAt(0);
        doing.put(monitor, "runs");
        if (!isTransactional) {
            write(monitor, value, batch.producer(monitor.charAt(0), (short) 0, 0));
            return;
        }
        int epoch = epochs.get(monitor);
        var partition = new TopicPartition(value + "s", 0);
        if (accepts(monitor, "add " + partition, TransactionStateMachine.add(transaction, epoch, List.of(partition)))) {
            write(monitor, value, batch.producer(PRODUCER_ID, (short) epoch, 0).transactional());
        }
    }

    private void write(String monitor, String value, BatchBuilder batch) {
        broker.write(value + "s", batch, monitor, value);
        lastMessages.put(value, new Arrow("monitor " + monitor, Way.REQUEST, value, value + "s-0"));
    }

    void commit(String monitor) {
        accepts(monitor, "commit", TransactionStateMachine.end(transaction, epochs.get(monitor), true));
    }

    void writeMarkers() {
        for (var partition : transaction.partitions()) {
            broker.mark(partition.topic(), PRODUCER_ID, transaction.epoch(), transaction.state().isCommitted());
            broker.replicate(partition.topic());
        }
        transaction = TransactionStateMachine.markersWritten(transaction);
    }

    private boolean accepts(String monitor, String request, Decision decision) {
        transaction = decision.next();
        show(monitor, Way.REQUEST, request);
        if (decision.error() == Errors.CONCURRENT_TRANSACTIONS) {
            doing.put(monitor, "waits");
        } else if (decision.error() != Errors.NONE) {
            doing.put(monitor, decision.error() == Errors.PRODUCER_FENCED ? "fenced" : "failed");
            show(monitor, Way.RESPONSE, decision.error().name());
        }
        return decision.error() == Errors.NONE;
    }

    private void show(String monitor, Way way, String text) {
        lastMessages.put(COORDINATOR, new Arrow("monitor " + monitor, way, text, COORDINATOR));
    }

    @Override
    public Scene next(Predicate<Scene> isWanted) {
        var scene = new Cards(List.of(coordinator()), List.of(monitor("A"), monitor("B")),
            List.of(partition("alarms"), partition("tickets")), List.copyOf(lastMessages.values()));
        lastMessages.clear();
        return scene;
    }

    private Card monitor(String name) {
        var now = doing.getOrDefault(name, "not started");
        return Card.of("monitor " + name, now + (epochs.containsKey(name) ? ", epoch " + epochs.get(name) : ""), 0, List.of())
            .downIf(!now.equals("runs") && !now.equals("waits"));
    }

    private Card coordinator() {
        if (!isTransactional) {
            return Card.of(COORDINATOR, "not used", 1, List.of()).downIf(true);
        }
        var state = transaction.state();
        var list = transaction.partitions().stream().map(TopicPartition::toString).collect(Collectors.joining(", "));
        var isDecided = state != TransactionState.EMPTY && state != TransactionState.ONGOING;
        return Card.of(COORDINATOR, "epoch " + transaction.epoch(), 1, List.of(new Cell("state", 0, state.name(),
            list.isEmpty() ? "no partitions" : list, 2, isDecided ? State.FINAL : State.OPEN)));
    }

    private Card partition(String topic) {
        var log = broker.records(topic);
        var count = log.stream().filter(each -> each.state() == State.FINAL && !each.header().isControl()).count();
        return Card.of(topic + "-0", topic + " that count: " + count, 4,
            log.stream().map(each -> each.cell(topic, note(each), each.state())).toList());
    }

    private static String note(Stored record) {
        return record.header().isTransactional() ? "epoch " + record.header().producerEpoch() : "from " + record.writer();
    }
}
