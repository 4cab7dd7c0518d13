package brokerfromscratch.testkit.shell;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;

/** The producer behind {@code produce(topic, ...)}. You cannot see it, so what it remembers of a topic must never be outdated. */
final class ShellProducer {
    private static final int TIMEOUT_MS = 30_000;           // long enough for the election of a new leader

    private record KnownTopic(Optional<Uuid> id, int partitions) {}

    private final Map<String, KnownTopic> knownTopics = new HashMap<>();
    private Producer<String, String> producer;              // null until it is needed

    /** @param records at least one, all for the same topic */
    void send(List<ProducerRecord<String, String>> records) {
        var topic = records.get(0).topic();
        createIfMissing(topic);
        var current = new KnownTopic(ClusterView.topicId(topic), ClusterView.partitions(topic).size());
        if (!current.equals(knownTopics.getOrDefault(topic, current))) {
            forget();
        }
        knownTopics.put(topic, current);
        if (producer == null) {
            producer = ShellCommands.clients().producer(
                Map.of("delivery.timeout.ms", TIMEOUT_MS, "bootstrap.servers", ClusterView.bootstrapServers()));
        }
        new Delivery(producer, records).send(outcome -> {
            forget();
            return "the shell has stopped trying; " + whereToLook();
        });
    }

    private static String whereToLook() {
        if (OwnBroker.isInUse() && !Journals.canBeShown()) {
            return "a broker may have stored the record all the same";
        }
        return (OwnBroker.isInUse() ? "journal()" : "log(topic)") + " shows whether a broker has stored the record";
    }

    private static void createIfMissing(String topic) {
        var isAlone = ClusterView.healthy().size() == 1 && !ClusterView.hasMajority();
        if (isAlone && Journals.canBeShown() && Quorum.leader().isEmpty()) {
            throw new Refusal("no node leads, so nothing was sent: " + Screen.list(ClusterView.faults()) + ".",
                "A leader without followers soon steps down. To write before it does, kill and produce in one line.");
        }
        if (ClusterView.partitions(topic).isEmpty()) {
            if (Topic.isInternal(topic)) {
                throw new IllegalArgumentException("only brokers write to " + topic);
            }
            TopicCommands.define(topic, OptionalInt.empty(), Map.of());
            if (!OwnBroker.isInUse() && "false".equals(ClusterView.brokerSetting("auto.create.topics.enable"))) {
                Screen.say("the shell has created it; with auto.create.topics.enable=false, your own producer would time out");
            }
        }
    }

    /** Closes the producer, so that the next record gets one with new metadata. */
    void forget() {
        var old = producer;
        producer = null;
        knownTopics.clear();
        if (old != null) {
            old.close(Duration.ZERO);
        }
    }
}
