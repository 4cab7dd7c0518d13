package minibroker.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The addresses of a host name")
class HostAddressesTest {
    @Test
    @DisplayName("are tried in turn, and one that answers is kept")
    void inTurn() {
        var all = Stream.of("a", "b", "c").map(host -> InetSocketAddress.createUnresolved(host, 2181)).toList();
        var addresses = new HostAddresses();
        for (int attempt = 0; attempt < 4; attempt++) {
            assertThat(addresses.inOrder(all)).startsWith(all.get(attempt % 3));
            addresses.failed(all.get(attempt % 3));
        }
        assertThat(addresses.inOrder(all)).isEqualTo(addresses.inOrder(all)).startsWith(all.get(1));
    }
}
