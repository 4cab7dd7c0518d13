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
import org.apache.kafka.common.requests.RequestHeader;

/**
 * The requests that a rule is for.
 *
 * @param clientId null for all clients
 * @param brokerId null for all brokers
 */
record Selection(LinkedCluster cluster, int count, ApiKeys kind, String clientId, Integer brokerId) implements NextRequests {
    private static final int SAME_LETTERS = 4;          // a name that begins with so many of the same letters is suggested

    Selection {
        if (count < 1) {
            throw new IllegalArgumentException("a rule is for at least one request, not for " + count);
        }
    }

    static Selection of(LinkedCluster cluster, int count, String kind) {
        var key = named("request", kind, List.of(ApiKeys.values()), each -> each.name, "Produce, Fetch, OffsetCommit");
        return new Selection(cluster, count, key, null, null);
    }

    boolean includes(int broker, RequestHeader header) {
        return header.apiKey() == kind && (clientId == null || clientId.equals(header.clientId()))
            && (brokerId == null || brokerId == broker);
    }

    @Override
    public NextRequests from(String client) {
        return new Selection(cluster, count, kind, Objects.requireNonNull(client, "the id of the client"), brokerId);
    }

    @Override
    public NextRequests to(int broker) {
        return new Selection(cluster, count, kind, clientId, cluster.existing(broker));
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
        return kind.name + (clientId == null ? "" : " from " + clientId) + (brokerId == null ? "" : " to broker " + brokerId);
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
