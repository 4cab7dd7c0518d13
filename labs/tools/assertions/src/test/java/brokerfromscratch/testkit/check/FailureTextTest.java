package brokerfromscratch.testkit.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The text of a failure")
class FailureTextTest {
    @Test
    @DisplayName("tells a timeout from a wrong result, because only a timeout can come from a busy computer")
    void timeout() {
        var wrong = new CheckFailure("the sum", "1", "2", "");
        assertThat(FailureText.of(wrong)).containsEntry("timeout", "false");
        assertThat(FailureText.of(new TimeoutException("never right", wrong))).containsEntry("timeout", "false");
        assertThat(FailureText.of(new ExecutionException(new TimeoutException()))).containsEntry("timeout", "true");
    }
}
