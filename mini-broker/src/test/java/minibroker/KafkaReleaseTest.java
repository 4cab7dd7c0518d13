package minibroker;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A project with another release of kafka-clients")
class KafkaReleaseTest {
    @ParameterizedTest
    @ValueSource(strings = {"3.9.1", "4.3.1", "4.40.0"})
    @DisplayName("is told which dependency works with it")
    void isTold(String release) {
        assertThatThrownBy(() -> KafkaRelease.require(release)).hasMessageContainingAll(release, "mini-broker-junit");
    }
}
