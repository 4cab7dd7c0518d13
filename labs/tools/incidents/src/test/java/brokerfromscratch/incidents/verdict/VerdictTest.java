package brokerfromscratch.incidents.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class VerdictTest {
    private static final Finding LATE = Verdict.unanswered(new TimeoutException("listOffsets"));

    @Test
    @DisplayName("a question that times out leaves the incident neither repaired nor judged")
    void timeout() {
        var verdict = verdict(new Finding(true, "The readings of all ships are stored."), LATE);

        assertThat(verdict.isRepaired()).isFalse();
        assertThat(verdict.isJudged()).isFalse();
    }

    @Test
    @DisplayName("a symptom or an error is a verdict, even if another question times out")
    void symptom() {
        assertThat(verdict(new Finding(false, "The gateway does not run."), LATE).isJudged()).isTrue();
        assertThat(verdict(Verdict.unanswered(new UnknownTopicOrPartitionException()), LATE).isJudged()).isTrue();
    }

    private static Verdict verdict(Finding... findings) {
        return new Verdict(List.of(findings), List.of(), List.of());
    }
}
