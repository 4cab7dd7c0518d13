package ownbroker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import ownbroker.Election.Role;
import ownbroker.Message.Kind;

@DisplayName("When leaders change,")
@FailsIfStuck
class LeadershipTest {
    @Test
    @DisplayName("the winner serves clients only after its first commit")
    void firstCommit() throws IOException {
        var node = new RaftNode(3, "");
        node.receiveAppend(1, new Excerpt(0, 0, 1, Journals.entries("11")));
        node.win();
        assertThat(node.raft.isLeader()).isFalse();

        node.replicateTo(2);

        assertThat(node.raft.isLeader()).isTrue();
        assertThat(node.raft.committed()).isEqualTo(3);
    }

    @Test
    @DisplayName("a follower names its leader once it has what was committed at its own start")
    void catchesUp() throws IOException {
        var node = new RaftNode(3, "");

        assertThat(node.receiveAppend(1, new Excerpt(0, 0, 2, Journals.entries("1"))).kind()).isEqualTo(Kind.YES);
        assertThat(node.raft.leaderId()).isEqualTo(Cluster.NOBODY);

        node.receiveAppend(1, new Excerpt(1, 1, 5, Journals.entries("1")));
        assertThat(node.raft.leaderId()).isEqualTo(2);
        assertThat(node.raft.isLeader()).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"YES", "NO"})
    @DisplayName("a leader serves clients only while a follower answers, whatever the answer is")
    void support(Kind answer) throws IOException {
        var node = RaftNode.leader();
        node.expireSupport();
        assertThat(node.raft.isLeader()).isFalse();

        node.receiveAnswer(node.raft.nextFor(3), 3, answer);

        assertThat(node.raft.isLeader()).isTrue();
    }

    @Test
    @DisplayName("an answer with a higher term makes the old leader a follower")
    void higherTerm() throws IOException {
        var node = RaftNode.leader();

        node.receiveAnswer(node.raft.nextFor(3), RaftNode.message(Kind.NO, 3, 5, ""));

        assertThat(node.election.role()).isEqualTo(Role.FOLLOWER);
        assertThat(node.raft.term()).isEqualTo(5);
    }

    @Test
    @DisplayName("a leader that has stepped down commits nothing on a late answer")
    void lateAnswer() throws IOException {
        var node = new RaftNode(3, "");
        node.win();
        var sent = node.raft.nextFor(2);
        node.expireSupport();
        node.election.tick();

        node.receiveAnswer(sent, 2, Kind.YES);

        assertThat(node.raft.committed()).isZero();
    }

    @Test
    @DisplayName("a node that leads again forgets what its followers had in its earlier term")
    void leadsAgain() throws IOException {
        var journal = Journals.of("111");
        var state = new State();
        var replication = new Replication(journal, state, 5);
        synchronized (state) {
            replication.lead(2);
            replication.onAccepted(2, replication.excerptFor(2));
            replication.accept(new Excerpt(1, 1, 0, Journals.entries("3")));

            replication.lead(4);
            replication.onAccepted(3, replication.excerptFor(3));
        }

        assertThat(replication.committed()).isZero();
        assertThat(replication.excerptFor(2).start()).isEqualTo(journal.size());
    }

    @Test
    @DisplayName("clients aren't sent to a silent node, unless most nodes are silent")
    void silentNodes() throws IOException {
        var node = RaftNode.leader();
        node.replicateTo(3);

        node.silence(List.of(3));
        assertThat(node.raft.nodes()).extracting(Node::id).containsExactly(1, 2);

        node.silence(List.of(2, 3));
        assertThat(node.raft.nodes()).extracting(Node::id).containsExactly(1, 2, 3);
    }
}
