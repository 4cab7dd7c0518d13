package ownbroker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import ownbroker.Election.Role;
import ownbroker.Message.Kind;

@DisplayName("In an election,")
@FailsIfStuck
class VotesTest {
    @ParameterizedTest(name = "122 answers {0} with {1}")
    @CsvSource({"12, NO, YES", "1111, NO, YES", "122, YES, NO", "13, YES, NO"})
    @DisplayName("a voter refuses a candidate with an older journal, and keeps its one vote for a rival")
    void staleCandidate(String ofCandidate, Kind toCandidate, Kind toRival) throws IOException {
        var node = new RaftNode(3, "122");

        assertThat(node.receive(RaftNode.message(Kind.VOTE, 2, 4, ofCandidate)).kind()).isEqualTo(toCandidate);
        assertThat(node.raft.term()).isEqualTo(4);
        assertThat(node.receive(RaftNode.message(Kind.VOTE, 3, 4, "122")).kind()).isEqualTo(toRival);
    }

    @ParameterizedTest(name = "{0} of term {1}")
    @CsvSource({"VOTE, 1", "APPEND, 1", "HELLO, 2"})
    @DisplayName("neither a message of an earlier term nor a greeting wins a vote or a follower")
    void earlierTerm(Kind kind, int term) throws IOException {
        var node = new RaftNode(3, "1");
        node.receive(RaftNode.message(Kind.HELLO, 3, 2, "1"));

        assertThat(node.receive(RaftNode.message(kind, 2, term, "1"))).isEqualTo(RaftNode.message(Kind.NO, 1, 2, "1"));
        assertThat(node.election.leaderId()).isEqualTo(Cluster.NOBODY);
        assertThat(node.receive(RaftNode.message(Kind.VOTE, 3, 2, "1")).kind()).isEqualTo(Kind.YES);
    }

    @Test
    @DisplayName("only a candidate asks for votes, and it sends where its journal ends")
    void asks() throws IOException {
        var node = new RaftNode(3, "112");
        assertThat(node.raft.nextFor(2).kind()).isEqualTo(Kind.HELLO);

        node.campaign();

        assertThat(node.raft.nextFor(2)).isEqualTo(RaftNode.message(Kind.VOTE, 1, 3, "112"));
    }

    @Test
    @DisplayName("a candidate counts no refusal, no voter twice and no vote from its previous attempt")
    void counts() throws IOException {
        var node = new RaftNode(5, "");
        node.receiveAnswer(node.campaign(), 5, Kind.YES);
        var request = node.campaign();

        node.receiveAnswer(request, 2, Kind.NO);
        node.receiveAnswer(request, 3, Kind.YES);
        node.receiveAnswer(request, 3, Kind.YES);
        assertThat(node.election.role()).isEqualTo(Role.CANDIDATE);

        node.receiveAnswer(request, 4, Kind.YES);
        assertThat(node.election.role()).isEqualTo(Role.LEADER);
    }

    @Test
    @DisplayName("a vote after the victory neither begins the term again nor counts as a copy")
    void voteAfterVictory() throws IOException {
        var node = new RaftNode(3, "");
        var request = node.campaign();
        node.receiveAnswer(request, 2, Kind.YES);

        node.receiveAnswer(request, 3, Kind.YES);

        assertThat(node.raft.nextFor(3)).isEqualTo(RaftNode.message(Kind.APPEND, 1, 1, "1"));
    }

    @Test
    @DisplayName("a candidate gives up when a leader of its term appears, even if their journals differ")
    void rivalWins() throws IOException {
        var node = new RaftNode(3, "");
        var request = node.campaign();

        assertThat(node.receive(RaftNode.message(Kind.APPEND, 2, 1, "1")).kind()).isEqualTo(Kind.NO);
        node.receiveAnswer(request, 3, Kind.YES);

        assertThat(node.election.leaderId()).isEqualTo(2);
    }

    @Test
    @DisplayName("a term without a vote survives a restart, even if a crash has left a longer draft of the file")
    void termSurvives() throws IOException {
        var settings = Journals.settings(Journals.newFolder(), 3);
        Files.writeString(settings.logDir().resolve("vote.new"), "3 1000");
        new Election(settings).observe(4);

        var restarted = new Election(settings);

        assertThat(restarted.term()).isEqualTo(4);
        assertThat(restarted.voteFor(3)).isTrue();
    }
}
