package minibroker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetSocketAddress;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("zookeeper.connect")
class CoordinationConfigTest {
    private static BrokerConfig with(Map<String, String> more) {
        var all = new TreeMap<>(Map.of("node.id", "1", "log.dirs", "data"));
        all.putAll(more);
        return BrokerConfig.of(all);
    }

    @Test
    @DisplayName("alone only causes a warning, whatever its value is")
    void alone() {
        var config = with(Map.of("zookeeper.connect", "${ZK}", "zookeeper.session.timeout.ms", "soon"));

        assertThat(config.zooKeeper()).isEmpty();
        assertThat(config.warning().orElseThrow()).contains("unless coordination=zookeeper: zookeeper.connect");
    }

    @Test
    @DisplayName("lists servers with or without a port, and may end with a path")
    void servers() {
        var config = with(Map.of("coordination", "zookeeper ", "zookeeper.connect", "zk-1, [::1]:2182/ships/kafka "));

        assertThat(config.zooKeeper().orElseThrow().servers())
            .containsExactly(InetSocketAddress.createUnresolved("zk-1", 2181), InetSocketAddress.createUnresolved("::1", 2182));
        assertThat(config.zooKeeper().orElseThrow().root()).isEqualTo("/ships/kafka");
        assertThat(config.warning()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "zk:port", "zk:70000", "a:1/kafka,b:1/kafka", "zk:1/..", "http://zk:2181"})
    @DisplayName("is rejected with an example if it is needed and has another form")
    void invalid(String connect) {
        assertThatThrownBy(() -> with(Map.of("coordination", "zookeeper", "zookeeper.connect", connect)))
            .hasMessageContaining("such as 127.0.0.1:2181");
    }

    @Test
    @DisplayName("cannot be used together with a quorum")
    void withVoters() {
        assertThatThrownBy(() -> with(Map.of("coordination", "zookeeper", "controller.quorum.voters", "1@a:1,2@b:1")))
            .hasMessageContaining("remove one of the two settings");
    }
}
