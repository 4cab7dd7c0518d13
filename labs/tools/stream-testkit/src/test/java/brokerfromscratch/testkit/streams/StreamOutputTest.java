package brokerfromscratch.testkit.streams;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.streams.KeyValue;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The output of a stream program")
class StreamOutputTest {
    private static final String NOTHING = "Does the filter drop everything?";
    private static final String WRONG_KEY = "Group by the word.";

    private static StreamOutput withKeys(String... keys) {
        var records = Stream.of(keys).map(key -> KeyValue.pair(key, "1")).toList();
        return new StreamOutput("counts", records, false).ifNothing(NOTHING).ifWrongKey(WRONG_KEY);
    }

    @Test
    @DisplayName("shows the advice for an empty topic if nothing has arrived")
    void nothing() {
        assertThatThrownBy(() -> withKeys().toHaveKeys(Set.of("storm"), "facts"))
            .hasMessageContaining(NOTHING).hasMessageNotContaining(WRONG_KEY);
    }

    @Test
    @DisplayName("shows the advice for a wrong key if another key stands in place of the expected one")
    void wrongKey() {
        assertThatThrownBy(() -> withKeys("ship").toBe(List.of("storm = 1"), "facts"))
            .hasMessageContaining(WRONG_KEY).hasMessageNotContaining(NOTHING);
    }

    @Test
    @DisplayName("shows neither if only a value is wrong")
    void wrongValue() {
        assertThatThrownBy(() -> withKeys("storm").toEndWith(Map.of("storm", 2), "facts"))
            .hasMessageContaining("facts").hasMessageNotContainingAny(NOTHING, WRONG_KEY);
    }
}
