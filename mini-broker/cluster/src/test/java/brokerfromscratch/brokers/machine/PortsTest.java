package brokerfromscratch.brokers.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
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
    @DisplayName("a release frees the block, and the next port reserves one again")
    void release() throws IOException {
        var block = Ports.take(1).get(0) / 100 * 100;

        Ports.release();

        assertThat(Ports.isFree(block)).isTrue();
        assertThat(Ports.take(1).get(0)).matches(port -> !Ports.isFree(port / 100 * 100));
    }
}
