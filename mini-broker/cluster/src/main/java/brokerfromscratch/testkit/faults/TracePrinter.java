package brokerfromscratch.testkit.faults;

import brokerfromscratch.testkit.RawConnection;
import brokerfromscratch.testkit.story.RequestWords;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatResponse;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ShareFetchRequest;
import org.apache.kafka.common.requests.ShareFetchResponse;
import org.apache.kafka.common.requests.ShareGroupHeartbeatRequest;
import org.apache.kafka.common.requests.ShareGroupHeartbeatResponse;

/**
 * Prints a line for each request, response and fault. Clients send routine requests even when nothing happens, so such a request
 * is printed later, together with its response, and only if that is news. Thread-safe.
 *
 * <pre>
 *   producer-1 &gt; 2  Produce v13: acks=-1, readings-0: 1 record, sequence 0
 *              &lt; 2  readings-0: stored at 0
 * </pre>
 */
public final class TracePrinter implements Observer {
    /** The id of the admin clients with which the commands of JShell look at the cluster. */
    public static final String OBSERVER_ID = "jshell";

    private static final Set<ApiKeys> ROUTINE = EnumSet.of(ApiKeys.API_VERSIONS, ApiKeys.FETCH, ApiKeys.HEARTBEAT);
    private static final Set<String> OBSERVERS = Set.of(OBSERVER_ID, RawConnection.CLIENT_ID, "console");
    /** Kafka Streams puts one into the id of each of its clients. */
    private static final Pattern UUID = Pattern.compile("-\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final int MAX_WORDS_LENGTH = 400;

    private final Set<ApiKeys> kinds;
    private final Set<ApiKeys> always;
    private final TopicNames names;
    private final Consumer<String> out;
    private final Set<Call> printed = Collections.newSetFromMap(new WeakHashMap<>());       // some never get a response
    private final Map<String, String> lastCommits = new HashMap<>();                        // in words, by client id
    private final Map<String, String> lastOfElection = new HashMap<>();                     // in words, by ends and direction
    private Set<String> hidden = Set.of();
    private Call last;                                                                      // of the last line

    /** @param always kinds that are printed even if they are routine, or not among {@code kinds} */
    public TracePrinter(LinkedCluster cluster, Set<ApiKeys> kinds, Set<ApiKeys> always, Consumer<String> out) {
        this.kinds = kinds;
        this.always = always;
        this.names = cluster.topicNames();
        this.out = out;
    }

    /** Leaves out the clients whose ids are in this set, which may change. Returns this printer. */
    public synchronized TracePrinter hiding(Set<String> clientIds) {
        hidden = clientIds;
        return this;
    }

    @Override
    public synchronized void request(Call call) {
        if (isWanted(call) && !isRoutine(call)) {
            printRequest(call);
        }
    }

    @Override
    public synchronized void response(Call call, AbstractResponse response) {
        var isNews = isOfElection(call) ? !isRepeated(call, '<', RequestWords.ofResponse(response)) : isNews(response);
        if (isWanted(call) && (printed.contains(call) || isNews)) {
            printRequest(call);
            print(call, '<', RequestWords.ofResponse(response));
            if (call.header().apiKey() == ApiKeys.OFFSET_COMMIT) {
                lastCommits.put(client(call), isNews ? "" : RequestWords.ofRequest(call.request().data()));
            }
        }
    }

    @Override
    public synchronized void fault(Call call, String what) {
        if (isWanted(call) && (printed.contains(call) || !isOfElection(call))) {
            printRequest(call);
            print(call, '!', what);
        }
    }

    private boolean isWanted(Call call) {
        var kind = call.header().apiKey();
        return (kinds.contains(kind) || always.contains(kind)) && !OBSERVERS.contains(client(call))
            && !hidden.contains(client(call));
    }

    private boolean isRoutine(Call call) {
        var kind = call.header().apiKey();
        if (isOfElection(call)) {                         // a node without a majority asks again for as long as it runs
            return isRepeated(call, '>', RequestWords.ofRequest(call.request().data()));
        } else if (always.contains(kind)) {
            return false;
        } else if (kind == ApiKeys.OFFSET_COMMIT) {       // automatic commits repeat the same offsets
            return RequestWords.ofRequest(call.request().data()).equals(lastCommits.get(client(call)));
        } else if (call.request() instanceof ConsumerGroupHeartbeatRequest beat) {
            // A member with the new protocol also joins, leaves and reports its partitions by heartbeats.
            return beat.data().memberEpoch() > 0 && beat.data().topicPartitions() == null;
        } else if (call.request() instanceof ShareGroupHeartbeatRequest beat) {
            return beat.data().memberEpoch() > 0;
        } else if (call.request() instanceof ShareFetchRequest fetch) {
            return fetch.data().topics().isEmpty();       // it acknowledges nothing, and its session stays as it is
        }
        return ROUTINE.contains(kind);
    }

    private static boolean isOfElection(Call call) {
        return LinkedCluster.ELECTION.contains(call.header().apiKey());
    }

    /** Returns true if the last such message between these two brokers had the same words. */
    private boolean isRepeated(Call call, char direction, String words) {
        return words.equals(lastOfElection.put(client(call) + direction + call.broker() + call.header().apiKey(), words));
    }

    private static boolean isNews(AbstractResponse response) {
        if (!RequestWords.errors(response).isEmpty()) {
            return true;
        } else if (response instanceof FetchResponse fetch) {
            return fetch.data().responses().stream().flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> FetchResponse.recordsSize(partition) > 0);
        } else if (response instanceof ShareFetchResponse fetch) {
            return fetch.data().responses().stream().flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> !partition.acquiredRecords().isEmpty());
        } else if (response instanceof ShareGroupHeartbeatResponse beat) {
            return beat.data().assignment() != null;
        }
        return response instanceof ConsumerGroupHeartbeatResponse beat && beat.data().assignment() != null;
    }

    private void printRequest(Call call) {
        if (printed.add(call)) {
            print(call, '>', RequestWords.ofRequest(call.header(), call.request().data()));
        }
    }

    /** A line that continues the one above it does not repeat the client. */
    private void print(Call call, char sign, String words) {
        var client = UUID.matcher(client(call)).replaceAll("");
        var named = names.insertInto(words);
        var line = "%-10s %c %d  %s".formatted(call == last ? " ".repeat(client.length()) : client, sign, call.broker(),
            named.length() <= MAX_WORDS_LENGTH ? named : named.substring(0, MAX_WORDS_LENGTH) + " ...");
        out.accept(line.replaceAll("\\p{Cc}", "?"));
        last = call;
    }

    private static String client(Call call) {
        return Objects.toString(call.header().clientId(), "");
    }
}
