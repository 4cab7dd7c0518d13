package brokerfromscratch.book.scripts;

import static brokerfromscratch.recording.Choice.right;
import static brokerfromscratch.recording.Choice.wrong;

import brokerfromscratch.book.scenes.Card;
import brokerfromscratch.book.scenes.Card.Cell;
import brokerfromscratch.book.scenes.Card.State;
import brokerfromscratch.book.scenes.Cards;
import brokerfromscratch.book.scenes.Timeline;
import brokerfromscratch.book.scenes.Timeline.Bar;
import brokerfromscratch.book.scenes.Timeline.Lane;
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

/** Chapter 06: the two readings of {@code lab break 06}, for a consumer that sleeps, and for one whose Fetch waits. */
final class WaitingFetch implements Stage {
    private static final String TOPIC = "readings";
    private static final String QUESTION = "When does the consumer get `x`?";
    private static final int END_MS = 1_100;

    private final Simulation simulation = new Simulation(6);
    private final OneBroker broker = new OneBroker(simulation, TOPIC);
    private final Recorder recorder = new Recorder(this);
    private final FetchLoop.Settings settings;
    private final FetchLoop consumer;

    private WaitingFetch(int maxWaitMs, int sleepMs) {
        settings = new FetchLoop.Settings(TOPIC, IsolationLevel.READ_UNCOMMITTED, maxWaitMs, sleepMs);
        consumer = new FetchLoop(simulation, broker, settings);
        simulation.after(120, () -> broker.write(TOPIC, BatchBuilder.startingAt(0), "A", "x"));
        simulation.after(730, () -> broker.write(TOPIC, BatchBuilder.startingAt(0), "A", "y"));
        consumer.fetch();
    }

    static Recording recording() {
        return new Recording("Two readings in one second", new WaitingFetch(0, 350).sleep(), new WaitingFetch(500, 0).await());
    }

    private Run sleep() {
        recorder.step("The log is empty. A consumer asks for the records from offset 0, and wants an answer immediately.",
            "readings-0 has nothing; from consumer: Fetch from 0");
        recorder.step("The broker answers that there is nothing new. The consumer sleeps for 350 ms.",
            "to consumer: nothing new; time: 2 ms; consumer: sleeps until 352 ms");
        recorder.still("At 120 ms, the reading `x` is written. The broker has no request that it could answer.",
            "time: 120 ms; readings-0 has x; broker has nothing");
        recorder.ask(QUESTION,
            wrong("Now", "A broker only answers requests, and the consumer has none open."),
            right("At about 350 ms", "Nothing can happen until the consumer asks again."),
            wrong("At about 500 ms", "The consumer asks earlier: it sleeps only until 352 ms."));
        recorder.step("The consumer wakes up, and asks again. `x` arrives 234 ms late.", "consumer: x (234 ms late) is final");
        recorder.step("It sleeps again, and then sends its third Fetch.", "time: 704 ms; from consumer: Fetch from 1");
        recorder.step("There is nothing new, so it goes back to sleep.",
            "to consumer: nothing new; consumer: sleeps until 1056 ms");
        recorder.step("`y` is written a moment later.", "time: 730 ms; readings-0 has x y; consumer has x");
        recorder.still("Both readings are late, `y` by 328 ms. A shorter sleep would need even more than these four requests.",
            "consumer: y (328 ms late) is final; broker: 4 requests so far");
        return recorder.run("The consumer sleeps");
    }

    private Run await() {
        recorder.step("The log is empty. A consumer asks for the records from offset 0, and can wait for 500 ms.",
            "readings-0 has nothing; from consumer: Fetch from 0");
        recorder.still("There is nothing new, so the broker does not answer. It keeps the request, and sets a timer.",
            "broker: Fetch from 0 (in the purgatory until 501 ms) is open");
        recorder.step("At 120 ms, the reading `x` is written. The request is still in the purgatory.",
            "time: 120 ms; readings-0 has x; broker has Fetch from 0");
        recorder.ask(QUESTION,
            right("Now", "The broker has an open request, so it need not wait for the consumer."),
            wrong("At about 350 ms", "This consumer does not sleep. Its request is at the broker already."),
            wrong("At about 500 ms", "The timer is only the limit, in case nothing is written."));
        recorder.still("The write wakes the request, and the broker answers it. The consumer has `x` after 1 ms.",
            "consumer: x (1 ms late) is final; broker has nothing");
        recorder.step("The consumer does not sleep. It asks again immediately, and this request waits, too.",
            "time: 122 ms; broker: Fetch from 1 (in the purgatory until 622 ms) is open");
        recorder.still("Nothing is written for 500 ms. The request expires, and gets an empty response.",
            "time: 623 ms; to consumer: nothing new; broker has nothing");
        recorder.step("When `y` is written, the third request is already waiting.",
            "time: 730 ms; readings-0 has x y; broker has Fetch from 1; broker: 3 requests so far");
        recorder.still("Both readings have arrived after 1 ms, and three requests were enough.",
            "consumer: x (1 ms late) is final; consumer: y (1 ms late) is final; broker: 3 requests so far");
        return recorder.run("The Fetch waits");
    }

    @Override
    public Scene next(Predicate<Scene> isWanted) {
        simulation.runUntil(() -> isWanted.test(scene()), END_MS);
        var scene = scene();
        consumer.forgetMessage();
        return scene;
    }

    private Timeline scene() {
        var now = simulation.nowMs();
        var log = broker.records(TOPIC);
        var stored = log.stream().map(each -> each.cell(TOPIC, "offset " + each.offset(), each.state())).toList();
        var requests = consumer.fetches().stream()
            .map(fetch -> new Bar(fetch.arrivedMs, fetch.answeredMs < 0 ? now : fetch.answeredMs, "", 1)).toList();
        var cards = new Cards(List.of(consumerCard(log)), List.of(brokerCard(), Card.of(TOPIC + "-0", "its log", 2, stored)),
            consumer.lastMessage());
        return new Timeline(cards, now, END_MS,
            List.of(new Lane("requests", requests), new Lane("delay", log.stream().map(this::late).toList())));
    }

    private Card consumerCard(List<Stored> log) {
        var status = consumer.sleepsUntilMs() > simulation.nowMs() ? "sleeps until " + consumer.sleepsUntilMs() + " ms" : "";
        return Card.of(FetchLoop.NAME, status, 2, consumer.received().stream().map(each -> log.get(each.offset()))
            .map(each -> each.cell(FetchLoop.NAME, late(each).toMs() - late(each).fromMs() + " ms late", State.FINAL)).toList());
    }

    private Card brokerCard() {
        var count = consumer.fetches().size();
        return Card.of("broker", count + (count == 1 ? " request" : " requests") + " so far", 1, consumer.waiting().stream()
            .map(fetch -> new Cell("fetch " + fetch.arrivedMs, 0, "Fetch from " + fetch.offset,
                "in the purgatory until " + (fetch.arrivedMs + settings.maxWaitMs()) + " ms", 1, State.OPEN)).toList());
    }

    /** Returns the time from the write of a record until the consumer has it. */
    private Bar late(Stored record) {
        var until = consumer.received().stream().filter(each -> each.offset() == record.offset()).map(FetchLoop.Received::atMs);
        return new Bar(record.header().maxTimestamp(), until.findFirst().orElse(simulation.nowMs()), record.value(), 3);
    }
}
