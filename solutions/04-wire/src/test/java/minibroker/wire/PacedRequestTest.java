package minibroker.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import minibroker.runtime.Pacer;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("When the client of a paced request has gone")
class PacedRequestTest {
    private static final List<Integer> ITEMS = IntStream.range(0, 2 * Pacer.MAX_STEPS).boxed().toList();

    private final Queue<Runnable> turns = new ArrayDeque<>();
    private final Pacer pacer = new Pacer(() -> 0, turns::add);
    private final List<Integer> done = new ArrayList<>();

    @Test
    @DisplayName("the work on its partitions stops")
    void stops() {
        sendAndLeave((context, request, reply) -> PacedRequest.forEach(ITEMS, () -> pacer, reply, done::add, () -> {}));

        assertThat(done).hasSize(Pacer.MAX_STEPS);
    }

    @Test
    @DisplayName("work that needs no connection is finished")
    void finishes() {
        sendAndLeave((context, request, reply) -> PacedRequest.finishAll(ITEMS, pacer, reply, done::add));

        assertThat(done).isEqualTo(ITEMS);
    }

    private void sendAndLeave(ApiHandler handler) {
        var connection = new FakeConnection();
        var table = new RequestTable().put(ApiKeys.DELETE_GROUPS, handler);
        var client = new RequestServer(ListenerInfo.plaintext("PLAINTEXT"), table, () -> Access.ALLOW_ALL).accept(connection);
        client.frame(connection, FakeConnection.request(ApiKeys.DELETE_GROUPS, 0, 1, new DeleteGroupsRequestData()));
        client.closed(connection, "the peer closed the connection");
        while (!turns.isEmpty()) {
            turns.remove().run();
        }
    }
}
