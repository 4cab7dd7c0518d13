package brokerfromscratch.testkit.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * What {@code lab compare} does with both brokers for one lab, step by step.
 *
 * @param settings settings for the topic that the scenario uses
 * @param dump     whether the log files are compared at the end
 */
record Scenario(String lab, String about, Map<String, String> settings, List<Step> steps, boolean dump) {

    /**
     * One step.
     *
     * @param repeats how often the step is repeated for the measurement; 0 if it changes the broker
     */
    record Step(String sentence, Play play, int repeats) {}

    /** Sends something to a broker. Returns its response, or null if only its log shows the effect. */
    interface Play {
        ApiMessage on(Side broker) throws Exception;
    }

    private static final int REPEATS = 50;
    private static final List<Scenario> ALL = List.of(
        of("00", "the two requests with which every client begins")
            .step("Which requests do you understand? (ApiVersions 4)", SampleRequests::apiVersions)
            .step("Who are you, and who leads `readings`? (Metadata 12)", broker -> SampleRequests.metadata(broker, Side.TOPIC)),
        of("01", "the batches of a stock producer, and how they are stored").dumped()
            .once("Three readings in one batch, one without a value", broker -> send(broker, 1_000, "c-1", "-18.1", "c-2", null,
                "c-1", "-18.0"))
            .once("One reading in a batch of its own, with an older timestamp",
                broker -> send(broker, 990, "c-3", "H\u00f6he 3 m")),
        of("02", "consecutive batches in a segment").dumped()
            .once("Five batches of two readings", broker -> {
                for (int i = 0; i < 5; i++) {
                    send(broker, 1_000 + i * 10, "c-" + i, "reading " + i, "c-" + i, "again " + i);
                }
                return null;
            }),
        of("03", "a log of small segments").with("internal.segment.bytes", "300").dumped()
            .once("Six batches, slightly more than two segments can hold", broker -> {
                for (int i = 0; i < 6; i++) {
                    send(broker, 1_000 + i * 10, "c-" + i, "reading " + i, "c-" + i, "again " + i);
                }
                return null;
            })
            .step("Where does the log begin? (ListOffsets 7, timestamp -2)", broker -> SampleRequests.listOffsets(broker, -2))
            .step("Where does it end? (ListOffsets 7, timestamp -1)", broker -> SampleRequests.listOffsets(broker, -1)),
        of("04", "the first requests of a connection")
            .step("Which requests do you understand? (ApiVersions 4)", SampleRequests::apiVersions)
            .step("Who leads `readings`? (Metadata 12)", broker -> SampleRequests.metadata(broker, Side.TOPIC))
            .step("Who leads a topic that does not exist? (Metadata 12)",
                broker -> SampleRequests.metadata(broker, "unheard-of")),
        of("05", "valid and invalid batches").dumped()
            .once("Three readings in a valid batch (Produce 13)",
                broker -> SampleRequests.produce(broker, broker.topicId(), SampleRequests.batch(3)))
            .step("The same kind of batch with a wrong CRC",
                broker -> SampleRequests.produce(broker, broker.topicId(), SampleRequests.withWrongCrc()))
            .step("A valid batch for an unknown topic id",
                broker -> SampleRequests.produce(broker, new Uuid(4, 2), SampleRequests.batch(1)))
            .once("Two more readings in a valid batch",
                broker -> SampleRequests.produce(broker, broker.topicId(), SampleRequests.batch(2))),
        of("06", "reading records, and waiting for new ones")
            .once("A stock producer sends two batches", broker -> {
                send(broker, 1_000, "c-1", "-18.1", "c-2", "-17.9", "c-1", "-18.0");
                return send(broker, 990, "c-3", "-18.4");
            })
            .step("Read from offset 0 (Fetch 13)", broker -> SampleRequests.fetch(broker, 0, 1_000_000, 0))
            .step("Read from offset 0, at most 10 bytes: the first batch is still complete",
                broker -> SampleRequests.fetch(broker, 0, 10, 0))
            .step("Read from offset 4, the end, without waiting", broker -> SampleRequests.fetch(broker, 4, 1_000_000, 0))
            .once("Read from offset 4, and wait up to 300 ms for more", broker -> SampleRequests.fetch(broker, 4, 1_000_000, 300))
            .step("Read from offset 5, beyond the end", broker -> SampleRequests.fetch(broker, 5, 1_000_000, 0))
            .step("Which record is the first at or after time 1001? (ListOffsets 7)",
                broker -> SampleRequests.listOffsets(broker, 1_001))
            .step("Which record has the highest timestamp? (ListOffsets 7, timestamp -3)",
                broker -> SampleRequests.listOffsets(broker, -3)));

    static Optional<Scenario> ofLab(String lab) {
        return ALL.stream().filter(scenario -> scenario.lab.equals(lab)).findFirst();
    }

    private static Scenario of(String lab, String about) {
        return new Scenario(lab, about, Map.of(), List.of(), false);
    }

    private Scenario with(String setting, String value) {
        return new Scenario(lab, about, Map.of(setting, value), steps, dump);
    }

    private Scenario dumped() {
        return new Scenario(lab, about, settings, steps, true);
    }

    private Scenario step(String sentence, Play play) {
        return plus(new Step(sentence, play, REPEATS));
    }

    private Scenario once(String sentence, Play play) {
        return plus(new Step(sentence, play, 0));
    }

    private Scenario plus(Step step) {
        var more = new ArrayList<>(steps);
        more.add(step);
        return new Scenario(lab, about, settings, List.copyOf(more), dump);
    }

    /** Sends records in one batch. Keys and values alternate, and the timestamps are a millisecond apart. */
    private static ApiMessage send(Side broker, long timestamp, String... keysAndValues) {
        for (int i = 0; i < keysAndValues.length; i += 2) {
            broker.send(timestamp + i / 2, keysAndValues[i], keysAndValues[i + 1]);
        }
        broker.flush();
        return null;
    }
}
