package ownbroker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static ownbroker.Requests.received;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("After a restart,")
class RecoveryTest {
    @Test
    @DisplayName("a torn end is gone from the file, and the next entry takes its place")
    void tornEnd() throws IOException {
        var folder = Journals.folderWith("12");
        var intact = Files.readAllBytes(folder.resolve("journal"));
        Files.write(folder.resolve("journal"), new byte[1], StandardOpenOption.APPEND);

        var journal = new Journal(folder);
        assertThat(folder.resolve("journal")).hasBinaryContent(intact);

        journal.read(0);
        journal.append(new Entry(3, new byte[0]));
        assertThat(Journals.termsOf(new Journal(Journals.afterKill(folder)))).isEqualTo("123");
    }

    @Test
    @DisplayName("truncated entries don't come back")
    void truncated() throws IOException {
        var folder = Journals.folderWith("1222");
        var journal = new Journal(folder);

        journal.truncate(1);
        journal.append(new Entry(3, new byte[0]));

        assertThat(Journals.termsOf(new Journal(Journals.afterKill(folder)))).isEqualTo("13");
    }

    @Test
    @DisplayName("a single broker has all its changes, even those after a failed one, and still recognises a retry")
    void replays() throws IOException {
        var folder = Journals.newFolder();
        commitAlone(folder, Requests.createTopic(), Requests.produce(0));
        var second = Journals.afterKill(folder);
        assertThatThrownBy(() -> commitAlone(second, Requests.fetch())).isEqualTo(Errors.UNKNOWN_SERVER_ERROR.exception());
        var third = Journals.afterKill(second);
        commitAlone(third, Requests.produce(2), Requests.commit(0, 1));

        var state = commitAlone(Journals.afterKill(third), Requests.produce(0));

        assertThat(state.topics().partition("readings", 0).endOffset()).isEqualTo(4);
        assertThat(state.offsets().groupIds()).containsExactly("alarms");
    }

    @Test
    @DisplayName("a cluster's node has its entries, but takes none for committed")
    void nothingCommitted() throws IOException {
        var raft = new RaftNode(3, "112").raft;

        assertThat(raft.journalSize(1)).isEqualTo(3);
        assertThat(raft.committed()).isZero();
    }

    @Test
    @DisplayName("a cluster's node refuses what a single broker has written, until the copy is confirmed")
    void writtenAlone() throws IOException {
        var folder = Journals.newFolder();
        commitAlone(folder, Requests.createTopic());
        var copy = Journals.afterKill(folder);
        Files.createFile(copy.resolve("copied-1"));

        var terms = Journals.termsOf(new Journal(copy, true));

        assertThatThrownBy(() -> new RaftNode(3, terms)).hasMessageContaining("copied-1");
    }

    /** Starts a single broker in this folder, and returns its state after these changes. */
    private static State commitAlone(Path folder, ApiMessage... changes) throws IOException {
        var state = new State();
        var node = new SingleNode(Journals.settings(folder, 1), state);
        synchronized (state) {
            Stream.of(changes).forEach(change -> node.commit(received(change)));
        }
        return state;
    }
}
