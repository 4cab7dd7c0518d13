package brokerfromscratch.lab.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.NodeSettings;
import brokerfromscratch.brokers.machine.Ports;
import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.lab.WrongUse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The exercises of the chapters 19 and 27 give these orders to real brokers, in the book's PrintedTest. */
@DisplayName("An order of lab run")
class BrokerOrdersTest {
    private final BrokerOrders orders = new BrokerOrders();
    private Broker broker;
    private BrokerCluster cluster;

    /** Stands in for a broker: it is ready until it is stopped, and does not start with the setting {@code wrong}. */
    static final class FakeBroker {
        public static void main(String[] arguments) throws IOException {
            var settings = NodeSettings.read(Path.of(arguments[0]));
            if (!settings.toMap().containsKey("wrong")) {
                System.out.println("ready: 127.0.0.1:" + settings.port());
                if (System.in.read() < 0) {                  // only on Windows, the request to stop is a byte
                    ProcessHandle.current().parent().orElseThrow().onExit().join();
                }
            }
        }
    }

    @BeforeEach
    void createBroker(@TempDir Path folder) throws IOException {
        int port = Ports.take(1).get(0);
        var command = orders.addedTo(
            file -> Processes.java("-cp", System.getProperty("java.class.path"), FakeBroker.class.getName(), file.toString()));
        broker = new Broker(folder, command, ignored -> NodeSettings.alone(port));
        cluster = BrokerCluster.of(broker);
    }

    @AfterEach
    void killBroker() {
        cluster.close();
    }

    @Test
    @DisplayName("deletes a broker's data only if the broker is stopped, and nobody has started it by hand")
    void wipe() throws Exception {
        perform("start 1", Map.of());
        var segment = Files.writeString(broker.data().resolve("0.log"), "records");

        assertThatThrownBy(() -> perform("wipe 1", Map.of())).hasMessage("broker 1 is running. Stop it first");
        perform("stop 1", Map.of());
        try (var byHand = Ports.listen(broker.port(), 1)) {
            assertThatThrownBy(() -> perform("wipe 1", Map.of())).hasMessageContaining("" + byHand.getLocalPort());
        }
        assertThat(segment).exists();

        assertThat(perform("wipe 1", Map.of())).isEqualTo("broker 1 has an empty disk");
        assertThat(broker.data()).isEmptyDirectory();
    }

    @Test
    @DisplayName("keeps its settings for later starts, unless the broker did not start with them")
    void settings() throws Exception {
        perform("start 1", Map.of("first", "a=b"));
        var pid = broker.pid();

        assertThatThrownBy(() -> perform("restart 1", Map.of("wrong", ""))).hasMessageContaining("did not start");
        perform("start 1", Map.of("second", "c"));

        assertThat(orders.hasStopped(pid)).isTrue();
        assertThat(NodeSettings.read(broker.properties()).toMap()).containsEntry("first", "a=b").containsEntry("second", "c");
    }

    @Test
    @DisplayName("needs a known action and one of the three brokers, and has settings only if it starts that broker")
    void wrongUse() {
        assertThatThrownBy(() -> BrokerOrder.of("stop 4", Map.of())).isInstanceOf(WrongUse.class);
        assertThatThrownBy(() -> BrokerOrder.of("stop", Map.of())).isInstanceOf(WrongUse.class);
        assertThatThrownBy(() -> BrokerOrder.of("wipe 1", Map.of("a", "b"))).hasMessageContaining("not for wipe");
    }

    private String perform(String typed, Map<String, String> settings) throws IOException, InterruptedException {
        return orders.perform(BrokerOrder.parse(BrokerOrder.of(typed, settings).text()), cluster, started -> { });
    }
}
