package brokerfromscratch.testkit.faults;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import minibroker.testing.Fault;
import minibroker.testing.NextRequests;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;

/**
 * The requests that a rule is for.
 *
 * @param clientId null for all clients; a prefix if it ends with *
 * @param brokerId null for all brokers
 * @param topic    null for all topics
 */
record Selection(LinkedCluster cluster, int count, ApiKeys kind, String clientId, Integer brokerId, String topic)
        implements NextRequests {
    private static final int SAME_LETTERS = 4;          // a name that begins with so many of the same letters is suggested

    Selection {
        if (count < 1) {
            throw new IllegalArgumentException("a rule is for at least one request, not for " + count);
        }
    }

    static Selection of(LinkedCluster cluster, int count, String kind) {
        var key = named("request", kind, List.of(ApiKeys.values()), each -> each.name, "Produce, Fetch, OffsetCommit");
        return new Selection(cluster, count, key, null, null, null);
    }

    boolean includes(Call call) {
        return call.header().apiKey() == kind && (clientId == null || isFrom(call.header().clientId()))
            && (brokerId == null || brokerId == call.broker()) && (topic == null || topicsOf(call).contains(topic));
    }

    private boolean isFrom(String client) {
        return clientId.endsWith("*") ? client != null && client.startsWith(clientId.substring(0, clientId.length() - 1))
            : clientId.equals(client);
    }

    /** Returns true if the rule is for this entry of a list of topics. */
    boolean includes(Message entry) {
        return topic == null || topic.equals(TopicLists.nameOf(entry, cluster.topicNames()));
    }

    List<String> topicsOf(Call call) {
        return TopicLists.everywhereIn(call.request().data()).map(entry -> TopicLists.nameOf(entry, cluster.topicNames()))
            .toList();
    }

    @Override
    public NextRequests from(String client) {
        return new Selection(cluster, count, kind, Objects.requireNonNull(client, "the id of the client"), brokerId, topic);
    }

    @Override
    public NextRequests to(int broker) {
        return new Selection(cluster, count, kind, clientId, cluster.existing(broker), topic);
    }

    @Override
    public NextRequests forTopic(String name) {
        if (!TopicLists.hasList(kind.messageType.newRequest())) {
            throw new IllegalArgumentException("a rule for " + kind.name + " cannot be limited to a topic");
        }
        return new Selection(cluster, count, kind, clientId, brokerId, Objects.requireNonNull(name, "the name of the topic"));
    }

    @Override
    public Fault failWith(String error) {
        var errors = Stream.of(Errors.values()).filter(each -> each != Errors.NONE).toList();
        var examples = "NOT_ENOUGH_REPLICAS, NOT_LEADER_OR_FOLLOWER, REBALANCE_IN_PROGRESS";
        return cluster.add(new Rule(this, new Rule.Fail(named("error", error, errors, Errors::name, examples))));
    }

    @Override
    public Fault delayBy(Duration delay) {
        if (delay.isNegative() || delay.toDays() > 0) {
            throw new IllegalArgumentException("a delay is at least 0 and less than a day, not " + delay);
        }
        return cluster.add(new Rule(this, new Rule.Delay(delay)));
    }

    @Override
    public Fault loseResponse() {
        return cluster.add(new Rule(this, new Rule.LoseResponse()));
    }

    @Override
    public String toString() {
        return kind.name + (clientId == null ? "" : " from " + clientId) + (brokerId == null ? "" : " to broker " + brokerId)
            + (topic == null ? "" : " for " + topic);
    }

    /** Ignores case and underscores, because Kafka itself writes both OffsetCommit and OFFSET_COMMIT. */
    private static <T> T named(String what, String name, List<T> all, Function<T, String> nameOf, String examples) {
        var wanted = plain(name);
        return all.stream().filter(each -> plain(nameOf.apply(each)).equals(wanted)).findFirst().orElseThrow(() -> {
            var beginning = wanted.substring(0, Math.min(wanted.length(), SAME_LETTERS));
            var similar = all.stream().map(nameOf).filter(each -> plain(each).startsWith(beginning)).toList();
            return new IllegalArgumentException("Kafka has no %s \"%s\". It has, for example: %s"
                .formatted(what, name, similar.isEmpty() ? examples : String.join(", ", similar)));
        });
    }

    private static String plain(String name) {
        return name.strip().replace("_", "").toLowerCase(Locale.ROOT);
    }
}
