package minibroker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import minibroker.runtime.Connection;
import minibroker.runtime.FrameHandler;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("While a coordinator is busy")
class QueuedRequestsTest {
    private final QueuedRequests requests = new QueuedRequests(new AdminRequestLimit(null, 0));
    private final List<Runnable> laterTurn = new ArrayList<>();
    private final List<String> handled = new ArrayList<>();

    @BeforeEach
    void queueLeaves() {
        requests.add(laterTurn::add, ApiKeys.LEAVE_GROUP);
    }

    @Test
    @DisplayName("its requests wait, and those of other clients do not")
    void othersOvertake() {
        connectAndSend(ApiKeys.LEAVE_GROUP);
        connectAndSend(ApiKeys.PRODUCE);
        laterTurn.forEach(Runnable::run);

        assertThat(handled).containsExactly("Produce", "LeaveGroup");
    }

    @Test
    @DisplayName("the request of a client that has gone is handled once, before its buffer is released")
    void handlesTheLastRequest() {
        connectAndSend(ApiKeys.LEAVE_GROUP).closed(null, "the peer closed the connection");
        laterTurn.forEach(Runnable::run);

        assertThat(handled).containsExactly("LeaveGroup", "closed");
    }

    private FrameHandler connectAndSend(ApiKeys api) {
        var handler = requests.around(accepted -> new FrameHandler() {
            @Override
            public void frame(Connection connection, ByteBuffer frame) {
                handled.add(ApiKeys.forId(frame.getShort()).name);
            }

            @Override
            public void closed(Connection connection, String why) {
                handled.add("closed");
            }
        }).accept(null);
        handler.frame(null, ByteBuffer.allocate(Short.BYTES).putShort(0, api.id));
        return handler;
    }
}
