package brokerfromscratch.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An event that is repeated")
class EventsTest {
    @Test
    @DisplayName("is one line in the place of the latest one, until the next click")
    void merged() {
        var events = new Events();
        Stream.of("Broker 1 leaves.", "It waits 1.5 s.", "Broker 1 joins.", "Broker 2 leaves.", "Broker 1 leaves.",
            "It waits 0.9 s.").forEach(events::add);
        events.click("You kill broker 2.");
        events.add("Broker 2 leaves.");

        assertThat(events.latest()).map(event -> event.times() + " " + event.text()).containsExactly("1 Broker 1 joins.",
            "1 Broker 2 leaves.", "2 Broker 1 leaves.", "2 It waits 0.9 s.", "1 You kill broker 2.", "1 Broker 2 leaves.");
    }
}
