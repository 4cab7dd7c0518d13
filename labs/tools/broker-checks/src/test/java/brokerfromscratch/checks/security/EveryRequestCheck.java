package brokerfromscratch.checks.security;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Asks a broker which requests it has, and sends each of them. So a handler that does not ask {@code Access} fails here. */
@DisplayName("Every request, in every version,")
class EveryRequestCheck {
    private static final String SECRET = "secret";

    private SimulatedNodes nodes;
    private AnyRequest requests;

    /** Makes a topic, a group and a transaction with the name {@link #SECRET}. */
    private void start(int count) {
        nodes = new SimulatedNodes(count, Map.of("default.replication.factor", "" + count));
        arrange(new AnyRequest(SECRET, Uuid.ZERO_UUID), ApiKeys.METADATA, 4);
        requests = new AnyRequest(SECRET, nodes.ready().get(1).image().topic(SECRET).orElseThrow().id());
        arrange(requests, ApiKeys.PRODUCE, 9);
        arrange(requests, ApiKeys.FIND_COORDINATOR, 3);
        nodes.arrange(ApiKeys.FIND_COORDINATOR, (short) 3, new FindCoordinatorRequestData().setKey(SECRET).setKeyType((byte) 1));
        nodes.arrange(ApiKeys.INIT_PRODUCER_ID, (short) 2, requests.of(ApiKeys.INIT_PRODUCER_ID, (short) 2));
        var commit = (OffsetCommitRequestData) requests.of(ApiKeys.OFFSET_COMMIT, (short) 5);
        nodes.arrange(ApiKeys.OFFSET_COMMIT, (short) 5, commit.setMemberId("").setGenerationIdOrMemberEpoch(-1));
        nodes.simulation.runFor(2_000);                                             // the followers learn what is committed
    }

    private void arrange(AnyRequest maker, ApiKeys api, int version) {
        nodes.arrange(api, (short) version, maker.of(api, (short) version));
    }

    @ParameterizedTest(name = "{0} nodes")
    @ValueSource(ints = {1, 3})
    @DisplayName("is refused for a user without rights, and changes nothing")
    void withoutRights(int count) {
        start(count);
        var before = state();

        assertThat(flaws(SimulatedNodes.CLIENT_PORT, requests)).isEmpty();
        assertThat(flaws(SimulatedNodes.CLIENT_PORT, new AnyRequest("missing", requests.topicId())))
                .as("about a topic that does not exist").isEmpty();
        assertThat(count == 1 ? List.of() : flaws(SimulatedNodes.CONTROLLER_PORT, requests)).as("for the controller").isEmpty();
        nodes.simulation.runFor(1_000);
        assertThat(state()).isEqualTo(before);
    }

    @Test
    @DisplayName("closes the connection of a client that has not logged in, except ApiVersions")
    void withoutLogin() {
        start(3);
        for (int port : List.of(SimulatedNodes.CLIENT_PORT, SimulatedNodes.CONTROLLER_PORT)) {
            forEachRequest(1, port, (api, version) -> assertThat(
                    nodes.ask(nodes.withoutLogin(1, port), api, version, requests.of(api, version))).as("%s", api).isEmpty());
        }
    }

    @Test
    @DisplayName("that only lists shows a super user what it hides from others, and a Fetch as a follower needs CLUSTER_ACTION")
    void listsAndFollowers() {
        start(1);
        forEachRequest(1, SimulatedNodes.CLIENT_PORT, (api, version) -> {
            if (AnyRequest.onlyLists(api, version)) {
                assertThat(nodes.arrange(api, version, requests.of(api, version)).data().toString()).contains(SECRET);
            }
        });
        arrange(requests, ApiKeys.CREATE_ACLS, 2);                                  // nobody may read the topic from now on
        var nobody = nodes.client("PLAIN", "nobody", 1, SimulatedNodes.CLIENT_PORT);
        var fetch = (FetchRequestData) requests.of(ApiKeys.FETCH, (short) 12);

        assertThat(nodes.ask(nobody, ApiKeys.FETCH, (short) 12, fetch).orElseThrow().errorCounts()).containsOnlyKeys(Errors.NONE);
        assertThat(nodes.ask(nobody, ApiKeys.FETCH, (short) 12, fetch.setReplicaId(2)).orElseThrow().errorCounts())
                .containsKey(Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    private List<String> flaws(int port, AnyRequest maker) {
        var flaws = new ArrayList<String>();
        for (int id : nodes.ready().keySet()) {
            var nobody = nodes.client("PLAIN", "nobody", id, port);
            forEachRequest(id, port, (api, version) -> nodes.ask(nobody, api, version, maker.of(api, version))
                    .map(response -> maker.flawOf(response, version)).orElse(Optional.of(api + " v" + version + ": no response"))
                    .ifPresent(flaws::add));
        }
        return flaws;
    }

    private void forEachRequest(int id, int port, BiConsumer<ApiKeys, Short> action) {
        var response = nodes.ask(nodes.withoutLogin(id, port), ApiKeys.API_VERSIONS, (short) 0, new ApiVersionsRequestData());
        var table = ((ApiVersionsResponse) response.orElseThrow()).data().apiKeys();
        assertThat(table).hasSizeGreaterThan(AnyRequest.OPEN.size());
        for (var line : table) {
            if (!AnyRequest.OPEN.contains(ApiKeys.forId(line.apiKey()))) {
                AnyRequest.versions(line).forEach(version -> action.accept(ApiKeys.forId(line.apiKey()), version));
            }
        }
    }

    /** Returns the metadata and the offsets of each log. Those of the coordinators have all groups and transactions. */
    private List<Object> state() {
        var state = new ArrayList<>();
        for (var broker : nodes.ready().values()) {
            state.add(broker.image());
            broker.partitions().all().forEach(each ->
                    state.add(each.partition() + " " + each.log().offsets()));
        }
        return state;
    }
}
