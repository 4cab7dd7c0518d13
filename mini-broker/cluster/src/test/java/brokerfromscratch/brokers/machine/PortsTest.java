package brokerfromscratch.brokers.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.util.ArrayList;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class PortsTest {
    @Test
    @DisplayName("a port that is not open yet is given neither to a second cluster, nor by the system to a client")
    void portsStayFree() throws IOException {
        var ports = new ArrayList<>(Ports.take(150));
        ports.addAll(Ports.take(150));

        assertThat(ports).doesNotHaveDuplicates().allMatch(port -> port < 32_768);
    }

    @Test
    @DisplayName("another process finds the block of a port taken")
    void blockIsKept() throws IOException {
        var port = Ports.take(1).get(0);

        assertThat(Ports.isFree(port)).isTrue();
        assertThat(Ports.isFree(port / 100 * 100)).isFalse();
    }

    @Test
    @DisplayName("a port is taken if a program answers at localhost, even if 127.0.0.1 could be bound")
    void answers() throws IOException {
        var ipv6 = InetAddress.getByName("::1");
        var address = NetworkInterface.getByInetAddress(ipv6) != null ? ipv6 : InetAddress.getLoopbackAddress();
        var port = Ports.take(1).get(0);

        try (var other = new ServerSocket(port, 8, address)) {
            assertThat(Ports.whyNotFree(other.getLocalPort())).contains("another program listens there");
        }
        assertThat(Ports.isFree(port)).isTrue();
    }

    @Test
    @DisplayName("a release frees the block, and the next port reserves one again")
    void release() throws IOException {
        var block = Ports.take(1).get(0) / 100 * 100;

        Ports.release();

        assertThat(Ports.isFree(block)).isTrue();
        assertThat(Ports.take(1).get(0)).matches(port -> !Ports.isFree(port / 100 * 100));
    }
}
