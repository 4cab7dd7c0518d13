package ownbroker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static ownbroker.Requests.HOUR_MS;
import static ownbroker.Requests.received;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Future;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.Message.Kind;

@DisplayName("A leader")
@FailsIfStuck
class CommitsTest {
    private RaftNode node;

    @BeforeEach
    @FailsIfStuck
    void lead() throws IOException {
        node = RaftNode.leader();
    }

    @Test
    @DisplayName("applies and acknowledges a change only when a follower has it, and then reports the commit to the others")
    void waitsForCopy() throws Exception {
        var response = commit(received(Requests.createTopic()));
        assertThat(response).isNotDone();
        assertThat(node.state.topics().names()).isEmpty();

        node.replicateTo(2);

        assertThat(response.get()).isInstanceOf(CreateTopicsResponseData.class);
        assertThat(node.state.topics().names()).containsExactly("readings");
        assertThat(node.raft.nextFor(3).excerpt().committed()).isEqualTo(2);
    }

    @Test
    @DisplayName("counts what it has sent as copied, however long the follower's journal is")
    void countsWhatWasSent() throws Exception {
        var sent = node.raft.nextFor(3);
        commit(received(Requests.createTopic()));

        node.receiveAnswer(sent, RaftNode.message(Kind.YES, 3, 1, "11"));

        assertThat(node.raft.committed()).isEqualTo(1);
        assertThat(node.raft.nextFor(3).excerpt().committed()).isEqualTo(1);
    }

    @Test
    @DisplayName("commits nothing on a refusal, and goes back to the end of that follower's journal")
    void refusal() throws Exception {
        commit(received(Requests.createTopic()));
        commit(received(Requests.produce(0)));

        node.receiveAnswer(node.raft.nextFor(3), RaftNode.message(Kind.NO, 3, 1, "1"));

        assertThat(node.raft.nextFor(3).excerpt()).isEqualTo(new Excerpt(1, 1, 1, List.of()));
    }

    @Test
    @DisplayName("of five nodes needs two followers for a commit")
    void fiveNodes() throws IOException {
        node = new RaftNode(5, "");
        var request = node.campaign();
        List.of(2, 3).forEach(peer -> node.receiveAnswer(request, peer, Kind.YES));

        node.replicateTo(2);
        assertThat(node.raft.committed()).isZero();

        node.replicateTo(3);
        assertThat(node.raft.committed()).isEqualTo(1);
    }

    @Test
    @DisplayName("redirects a waiting client when it loses its majority")
    void losesMajority() throws Exception {
        var response = commit(received(Requests.createTopic()));

        node.expireSupport();

        assertThatThrownBy(response::get).hasCause(Errors.NOT_LEADER_OR_FOLLOWER.exception());
    }

    @Test
    @DisplayName("redirects a client whose entry was replaced, even if it leads again before that client's thread runs")
    void replacedEntry() throws Exception {
        var response = commit(received(Requests.createTopic()));

        synchronized (node.state) {
            node.receiveAppend(2, new Excerpt(1, 1, 1, Journals.entries("2")));
            node.win();
            node.replicateTo(2);
        }

        assertThatThrownBy(response::get).hasCause(Errors.NOT_LEADER_OR_FOLLOWER.exception());
    }

    @Test
    @DisplayName("reports an error for a committed entry that can't be applied")
    void failingEntry() throws Exception {
        var response = commit(received(Requests.fetch()));

        node.replicateTo(2);

        assertThatThrownBy(response::get).hasCause(Errors.UNKNOWN_SERVER_ERROR.exception());
    }

    @Test
    @DisplayName("stores no request of more than 32 MiB")
    void tooLarge() throws Exception {
        var response = commit(new Request(null, null, new byte[32 * 1024 * 1024 + 1]));

        assertThat(node.raft.journalSize(1)).isEqualTo(1);
        assertThatThrownBy(response::get).hasCause(Errors.MESSAGE_TOO_LARGE.exception());
    }

    @Test
    @DisplayName("ends an excerpt with the entry that fills one MiB")
    void excerptLimit() throws Exception {
        for (int count = 0; count < 3; count++) {
            commit(new Request(null, null, new byte[600_000]));
        }

        assertThat(node.raft.nextFor(2).excerpt().entries()).hasSize(2);
    }

    @Test
    @DisplayName("wakes the waiting threads for a new entry, and sends it without waiting for the next heartbeat")
    void sendsImmediately() throws Exception {
        var sleeper = ClientThread.start(node.state, () -> {
            node.state.await(HOUR_MS);
            return "woken";
        });

        commit(received(Requests.createTopic()));

        assertThat(sleeper.get()).isEqualTo("woken");
        assertThat(ClientThread.start(node.state, () -> node.raft.nextFor(2))).isDone();
    }

    /** Ends the requests that still wait. */
    @AfterEach
    @FailsIfStuck
    void stepDown() {
        node.expireSupport();
    }

    private Future<ApiMessage> commit(Request request) throws InterruptedException {
        return ClientThread.start(node.state, () -> node.raft.commit(request));
    }
}
