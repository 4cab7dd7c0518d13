package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("What is printed agrees with what came")
class AnswerTest {
    @Test
    @DisplayName("if it is the same, but for blank lines around it")
    void same() {
        assertThat(Answer.agrees(List.of("a", "b"), List.of("", "a  ", "b", ""), false)).isTrue();
        assertThat(Answer.agrees(List.of("a", "b"), List.of("a"), false)).isFalse();
        assertThat(Answer.agrees(List.of("a"), List.of("a", "b"), false)).isFalse();
        assertThat(Answer.agrees(List.of(), List.of("a"), false)).isFalse();
    }

    @Test
    @DisplayName("if three dots stand for the lines, or the rest of a line, that are left out")
    void dots() {
        assertThat(Answer.agrees(List.of("a", "...", "d"), List.of("a", "b", "c", "d"), false)).isTrue();
        assertThat(Answer.agrees(List.of("...", "d", "..."), List.of("d"), false)).isTrue();
        assertThat(Answer.agrees(List.of("a", "..."), List.of("b"), false)).isFalse();
        assertThat(Answer.agrees(List.of("read 5..."), List.of("read 5 of 7"), false)).isTrue();
        assertThat(Answer.agrees(List.of("read 6..."), List.of("read 5 of 7"), false)).isFalse();
    }

    @Test
    @DisplayName("if only numbers differ, where the page says that they vary")
    void numbers() {
        assertThat(Answer.agrees(List.of("took 12 ms"), List.of("took 345 ms"), true)).isTrue();
        assertThat(Answer.agrees(List.of("took 12 ms"), List.of("took 345 ms"), false)).isFalse();
        assertThat(Answer.agrees(List.of("took 12 ms"), List.of("lost 12 ms"), true)).isFalse();
    }

    @Test
    @DisplayName("if tied numbers all differ from the page by the same amount")
    void tied() {
        var labels = List.of("acked", "log:0");
        var printed = List.of("\"acked\":40", "log:0:1040");
        assertThat(Answer.areTied(labels, printed, List.of("\"acked\":7", "log:0:1007"))).isTrue();
        assertThat(Answer.areTied(labels, printed, List.of("\"acked\":7", "log:0:1006"))).isFalse();
        assertThat(Answer.areTied(labels, printed, List.of("\"acked\":7"))).isFalse();
    }

    @Test
    @DisplayName("if a failover has as many leaders and moves as many partitions, whatever the ids")
    void failOver() {
        var printed = List.of("before ==> [3, 1, 2]", "after ==> [1, 1, 2]");
        assertThat(FailOver.agrees(printed, List.of("before ==> [1, 2, 3]", "after ==> [3, 2, 3]"))).isTrue();
        assertThat(FailOver.agrees(printed, List.of("before ==> [1, 2, 3]", "after ==> [2, 3, 2]"))).isFalse();
        assertThat(FailOver.agrees(printed, List.of("before ==> [1, 2, 2]", "after ==> [3, 2, 2]"))).isFalse();
        assertThat(FailOver.agrees(List.of("before ==> ..."), List.of())).isFalse();
    }

    @Test
    @DisplayName("if an object is another one of its class")
    void identities() {
        assertThat(Answer.agrees(List.of("s ==> Segment@1b2c3d"), List.of("s ==> Segment@7fe0a1"), false)).isTrue();
        assertThat(Answer.agrees(List.of("s ==> Segment@1b2c3d"), List.of("s ==> Log@7fe0a1"), false)).isFalse();
    }

    @Test
    @DisplayName("an excerpt needs each of its lines as often as it prints it, in any order")
    void excerpt() {
        var came = List.of("anna       > 1  Metadata", "anna       > 1  JoinGroup: member De3F-Q", "anna       < 1  done");
        assertThat(Answer.isExcerpt(List.of("           < 2  done", "anna       > 2  JoinGroup: member x_9AbC"), came)).isTrue();
        assertThat(Answer.isExcerpt(List.of("anna       > 1  Metadata", "anna       > 1  Metadata"), came)).isFalse();
        assertThat(Answer.isExcerpt(List.of("anna       > 1  Fetch"), came)).isFalse();
    }
}
