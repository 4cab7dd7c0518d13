package shipping.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.InetSocketAddress;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The sink's command")
class MainTest {
    @Test
    @DisplayName("takes several servers, so that it can start while one is down")
    void severalServers() {
        assertThat(Main.servers("127.0.0.1:9042, 127.0.0.2:9043"))
            .containsExactly(new InetSocketAddress("127.0.0.1", 9042), new InetSocketAddress("127.0.0.2", 9043));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ",", "127.0.0.1:9042,", "127.0.0.1,127.0.0.2:9042"})
    @DisplayName("rejects a list with an incomplete address")
    void incompleteAddress(String addresses) {
        assertThatIllegalArgumentException().isThrownBy(() -> Main.servers(addresses)).withMessageContaining("HOST:PORT");
    }

    @ParameterizedTest
    @ValueSource(strings = {"CASSANDRA_USERNAME", "CASSANDRA_PASSWORD"})
    @DisplayName("rejects half a login")
    void halfALogin(String variable) {
        assertThatIllegalArgumentException().isThrownBy(() -> Main.builder(Map.of(variable, "sink")))
            .withMessageStartingWith("Set both");
    }
}
