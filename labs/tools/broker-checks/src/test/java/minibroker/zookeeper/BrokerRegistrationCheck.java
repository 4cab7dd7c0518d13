package minibroker.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.testkit.zookeeper.SteppedClient;
import brokerfromscratch.testkit.zookeeper.TemporaryZooKeeper;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests layer 16. It is here and not in its module, because it needs the testkit's ZooKeeper. */
@Tag("long")
@DisplayName("A broker whose node in ZooKeeper belongs to another session")
class BrokerRegistrationCheck {
    private final String place = TemporaryZooKeeper.newPlace();

    @AutoClose
    private final SteppedClient first = new SteppedClient(place);

    @AutoClose
    private final SteppedClient second = new SteppedClient(place);

    @Test
    @DisplayName("ends if the owner runs")
    void ownerRuns() {
        register(first);
        register(second);

        assertThatThrownBy(() -> SteppedClient.race(List.of(first, second))).hasStackTraceContaining("a running broker has");
    }

    @Test
    @DisplayName("gets the node when that session expires, and the earlier owner ends if it returns")
    void ownerIsSilent() {
        register(first);
        var registration = register(second);
        first.expire();
        second.settle();

        assertThat(registration.isHeld()).isTrue();
        assertThatThrownBy(() -> SteppedClient.race(List.of(first, second))).hasStackTraceContaining("a running broker has");
    }

    @Test
    @DisplayName("gets ZooKeeper's reason if it tries to create the node")
    void reason() {
        register(first);

        assertThat(second.write(Op.createEphemeral("/brokers/ids/1", "")).error()).isEqualTo("NodeExists");
        assertThat(second.write(Op.create("/brokers/ids/1/child", "")).error()).isEqualTo("NoChildrenForEphemerals");
    }

    private static BrokerRegistration register(SteppedClient client) {
        var registration = new BrokerRegistration(client.zooKeeper(), 1);
        registration.keep();
        client.settle();
        return registration;
    }
}
