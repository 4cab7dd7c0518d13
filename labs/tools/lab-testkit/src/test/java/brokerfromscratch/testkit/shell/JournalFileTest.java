package brokerfromscratch.testkit.shell;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.machine.Checkout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The shell's copy of a small broker's journal")
class JournalFileTest {
    private static final Path RELEASED = Checkout.root().resolve("solutions/31-38-own-broker/src/test/resources/release-7");

    @TempDir
    private Path folder;

    @Test
    @DisplayName("has words for each entry that a released broker has written")
    void released() {
        var journal = JournalFile.in(RELEASED).orElseThrow();

        assertThat(journal.tornBytes()).isZero();
        assertThat(journal.entries()).map(entry -> entry.inWords().orElseThrow())
            .containsExactly("(empty)", "CreateTopics: readings with -1 partitions",
                "Produce: acks=-1, readings-0: 3 records, sequence 0  [-18.5, -18.0, -17.5]",
                "OffsetCommit: monitor in generation 1, readings-0 at 3", "Produce, with a batch that can't be read", "(empty)");
    }

    @Test
    @DisplayName("ends before a torn entry, and counts its bytes")
    void torn() throws IOException {
        var complete = JournalFile.in(RELEASED).orElseThrow().entries();
        var bytes = Files.readAllBytes(RELEASED.resolve("journal"));

        var journal = read(Arrays.copyOf(bytes, bytes.length - 1));

        assertThat(journal.entries()).isEqualTo(complete.subList(0, complete.size() - 1));
        assertThat(journal.tornBytes()).isEqualTo(12 + complete.get(complete.size() - 1).request().remaining() - 1);
        assertThat(journal.isForeign()).isFalse();
    }

    @Test
    @DisplayName("knows which entry repeats a producer's batch, and that no other repeated request is a retry")
    void retries() {
        var once = JournalFile.in(RELEASED).orElseThrow().entries();
        var twice = IntStream.range(0, 2 * once.size())
            .mapToObj(index -> new JournalFile.Entry(index, 1, once.get(index % once.size()).request())).toList();

        assertThat(new JournalFile(once, 0).retries()).isEmpty();
        assertThat(new JournalFile(twice, 0).retries()).isEqualTo(Map.of(twice.get(once.size() + 2), 2));
    }

    @Test
    @DisplayName("recognizes another design by its header, or else by entries that are no requests")
    void otherDesign() throws IOException {
        var entry = ByteBuffer.allocate(16).putInt(0).putInt(4).putInt(1).putInt(-1);
        assertThat(read(entry.array()).isForeign()).isTrue();

        var crc = new CRC32C();
        crc.update(entry.array(), 4, 12);
        var journal = read(entry.putInt(0, (int) crc.getValue()).array());

        assertThat(journal.entries()).hasSize(1);
        assertThat(journal.isForeign()).isTrue();
        assertThat(read(new byte[0]).isForeign()).isFalse();
    }

    private JournalFile read(byte[] bytes) throws IOException {
        Files.write(folder.resolve("journal"), bytes);
        return JournalFile.in(folder).orElseThrow();
    }
}
