package brokerfromscratch.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The story of the finale")
class FinaleStoryTest {
    private static final String LAB = "17-raft-election";

    private final FinaleStory story = new FinaleStory(
        new WrittenMethods(List.of(new WrittenMethods.Method(LAB, 1, "minibroker.election.Election", "vote"),
            new WrittenMethods.Method(LAB, 1, "minibroker.election.Election", "becomeCandidate"))),
        new WorstCrash.Times(2, Instant.ofEpochSecond(10), Instant.MAX));

    @Test
    @DisplayName("tells the first call after the kill that shows a decision, and counts all of them")
    void firstCall() {
        vote(1, "9000000", "2, 1", "true");
        vote(3, "10900000", "1, 3", "true");
        vote(3, "10100000", "1, 2", "false");
        vote(1, "10250000", "3, 2", "true");

        assertThat(text()).containsSubsequence("from 4 recorded calls", "+0.00 s  === Broker 2, the controller, is killed",
            "+0.25 s  Broker 1 gave a candidate its vote (lab 17).", "Election.vote(3, 2) -> true", "Election 4");
        assertThat(text()).containsOnlyOnce("its vote").doesNotContain("starts again");
    }

    @Test
    @DisplayName("tells nothing that no call shows, and names the methods that were not called")
    void noCall() {
        vote(1, "10100000", "3, 2", "false");

        assertThat(text()).doesNotContain("its vote", "became a candidate").contains("not called: Election.becomeCandidate");
    }

    @Test
    @DisplayName("shows an exception of the learner's code, within 80 columns")
    void exception() {
        vote(1, "10100000", "3, 2", "throws java.lang.IllegalStateException: " + "x".repeat(60));

        assertThat(text()).contains("Broker 1 got an exception from Election.vote", "throws java.lang.IllegalStateException");
        assertThat(story.lines()).allMatch(line -> line.length() <= 80);
    }

    @Test
    @DisplayName("leaves out a line that SIGKILL has cut short")
    void tornLine() {
        assertThat(RecordedCall.parse(2, "10100000\tminibroker.election.Elec")).isEmpty();
    }

    private void vote(int broker, String micros, String arguments, String result) {
        var line = String.join("\t", micros, "minibroker.election.Election", "vote", arguments, result);
        story.add(RecordedCall.parse(broker, line).orElseThrow());
    }

    private String text() {
        return String.join("\n", story.lines());
    }
}
