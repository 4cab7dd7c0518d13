package brokerfromscratch.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.recording.Logs.Entry;
import brokerfromscratch.recording.Logs.Node;
import brokerfromscratch.recording.Logs.Promised;
import brokerfromscratch.recording.Logs.Role;
import brokerfromscratch.recording.Recording.Run;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A recording")
class RecorderTest {
    private static final Entry X = new Entry(0, "x", 1);

    private Logs scene = leaderWith(X);

    @Test
    @DisplayName("takes no sentence whose claim is not true, and says what is true instead")
    void wrongClaim() {
        var recorder = new Recorder(wanted -> scene);

        assertThatThrownBy(() -> recorder.step("It is gone.", "1 leads epoch 1; 1 has nothing"))
            .hasMessageContainingAll("step 1 says: It is gone.", "not true  1 has nothing", "1 has x1");
    }

    @Test
    @DisplayName("takes no question without a right choice, or without an explanation for each choice")
    void choices() {
        var recorder = new Recorder(wanted -> scene);
        recorder.step("Before.", "1 has x1");
        var yes = Choice.right("Yes", "It is on the disk.");

        for (var other : List.of(Choice.wrong("No", ""), Choice.wrong("No", yes.why()))) {
            assertThatThrownBy(() -> recorder.ask("Is it safe?", yes, other)).hasMessageContaining("for each choice");
        }
        assertThatThrownBy(() -> recorder.ask("Safe?", Choice.wrong("No", "It is."))).hasMessageContaining("a right choice");
    }

    @Test
    @DisplayName("has the stills that two rules have in common only once")
    void stills() {
        var recording = new Recording("Two rules", run(leaderWith()), run(leaderWith(X)));

        assertThat(recording.runs()).map(recording::stills).containsExactly(List.of(0, 1), List.of(1));
    }

    @Test
    @DisplayName("marks a lost record, but not one of another epoch in its place")
    void lost() {
        var other = new Node(2, Role.FOLLOWER, 0, "", List.of(new Entry(0, "x", 2)), 0);
        var both = new Logs("node", List.of(scene.nodes().get(0), other), List.of(), "committed", List.of(new Promised(X, true)));

        assertThat(both.svg(both)).contains("class='entry epoch-1 lost'", "class='entry epoch-2'");
    }

    @Test
    @DisplayName("shows the characters of HTML as they are, and names as code")
    void escaped() {
        var recorder = new Recorder(wanted -> scene);
        recorder.step("`x` < y", "1 has x1");

        assertThat(PlayerHtml.of(new Recording("Title", recorder.run("Raft's rule"))))
            .contains("><code>x</code> &lt; y</p>", "data-rule='Raft&#39;s rule'");
    }

    private Run run(Logs end) {
        var recorder = new Recorder(wanted -> scene);
        scene = leaderWith(X);
        recorder.still("Before.", "1 has x1");
        scene = end;
        recorder.still("After.", "1 leads epoch 1");
        return recorder.run("a rule");
    }

    private static Logs leaderWith(Entry... log) {
        return new Logs("node", List.of(new Node(1, Role.LEADER, 1, "", List.of(log), 0)), List.of(), "committed", List.of());
    }
}
