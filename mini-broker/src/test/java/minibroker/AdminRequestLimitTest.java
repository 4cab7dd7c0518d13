package minibroker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import minibroker.wire.Responder;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DeleteTopicsResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("While large admin requests take their share of the heap")
class AdminRequestLimitTest {
    private static final int LARGE_BYTES = 100_000;

    private final Simulation simulation = new Simulation(1);
    private final SimNode node = simulation.addNode("broker");
    private final Map<String, Responder> handled = new TreeMap<>();
    private final List<Consumer<Throwable>> whenFailed = new ArrayList<>();
    private final List<String> givenUp = new ArrayList<>();
    private AdminRequestLimit limit;

    @BeforeEach
    void takeTheShare() {
        var heapBytes = 4L * LARGE_BYTES * AdminRequestLimit.HEAP_BYTES_PER_FRAME_BYTE;
        node.boot(booted -> limit = new AdminRequestLimit(booted.loop(), heapBytes));
        simulation.runFor(1);
        send("a", LARGE_BYTES);
        send("b", LARGE_BYTES);
    }

    @Test
    @DisplayName("further ones wait, and each response lets one in")
    void waitsForRoom() {
        send("c", LARGE_BYTES);
        send("d", LARGE_BYTES);
        assertThat(handled).containsOnlyKeys("a", "b");

        inLoop(() -> handled.get("b").reply(new DeleteTopicsResponse(new DeleteTopicsResponseData())));

        assertThat(handled).containsOnlyKeys("a", "b", "c");
    }

    @Test
    @DisplayName("one that fails makes room, too")
    void fails() {
        send("c", LARGE_BYTES);

        inLoop(() -> whenFailed.get(0).accept(new OutOfMemoryError()));

        assertThat(handled).containsOnlyKeys("a", "b", "c");
    }

    @Test
    @DisplayName("smaller ones don't wait for them")
    void small() {
        send("c", LARGE_BYTES);
        send("medium", AdminRequestLimit.MEDIUM_BYTES);
        send("small", AdminRequestLimit.SMALL_BYTES);

        assertThat(handled).containsOnlyKeys("a", "b", "medium", "small");
    }

    @Test
    @DisplayName("one that has waited as long as a client does is given up")
    void givesUp() {
        send("c", LARGE_BYTES);
        simulation.runFor(1_000);
        send("d", LARGE_BYTES);

        simulation.runFor(AdminRequestLimit.LONGEST_WAIT_MS - 500);
        inLoop(() -> handled.get("a").reply(new DeleteTopicsResponse(new DeleteTopicsResponseData())));

        assertThat(givenUp).containsExactly("c");
        assertThat(handled).containsOnlyKeys("a", "b", "d");
    }

    private void send(String name, int frameBytes) {
        var handler = limit.around((context, request, reply) -> handled.put(name, reply));
        inLoop(() -> limit.admit(frameBytes, () -> handler.handle(null, null, new Client(whenFailed)), () -> givenUp.add(name)));
    }

    private void inLoop(Runnable event) {
        node.loop().submit(event);
        simulation.runFor(1);
    }

    private record Client(List<Consumer<Throwable>> listeners) implements Responder {
        @Override
        public void whenFailed(Consumer<Throwable> listener) {
            listeners.add(listener);
        }

        @Override
        public void reply(AbstractResponse response) {}

        @Override
        public void reply(AbstractResponse response, Runnable whenSent) {}

        @Override
        public void noReply() {}

        @Override
        public void close(String why) {}
    }
}
