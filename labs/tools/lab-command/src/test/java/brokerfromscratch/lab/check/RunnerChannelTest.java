package brokerfromscratch.lab.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InvalidClassException;
import java.io.OutputStream;
import java.util.HashMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("What the process of the learner's code sends")
class RunnerChannelTest {

    private record Smuggled(Object content) implements RunnerMessage {}

    @Test
    @DisplayName("can't make us create an object of another class")
    void onlyOurRecords() throws IOException {
        var channel = channelWith(new RunnerMessage.Started("one"), new Smuggled(new HashMap<>()));

        assertThat(channel.next(0)).isEqualTo(new RunnerMessage.Started("one"));
        assertThatThrownBy(() -> channel.next(0)).isInstanceOf(InvalidClassException.class);
    }

    @Test
    @DisplayName("can't fill our heap")
    void limitedAmount() throws IOException {
        var channel = new RunnerChannel(new ByteArrayInputStream(new byte[] {127, 0, 0, 0}), OutputStream.nullOutputStream());

        assertThatThrownBy(() -> channel.next(0)).hasMessageContaining("has sent too much");
    }

    private static RunnerChannel channelWith(RunnerMessage... messages) throws IOException {
        var bytes = new ByteArrayOutputStream();
        for (var message : messages) {
            RunnerChannel.write(message, new DataOutputStream(bytes));
        }
        return new RunnerChannel(new ByteArrayInputStream(bytes.toByteArray()), OutputStream.nullOutputStream());
    }
}
