package brokerfromscratch.console;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.monitoring.Past;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The list of events")
class EventsTest {
    @Test
    @DisplayName("has one line for a repeated event, in the place of the latest one, until the next click")
    void merged() {
        var events = new Events();
        Stream.of("Broker 1 leaves.", "It waits 1.5 s.", "Broker 1 joins.", "Broker 2 leaves.", "Broker 1 leaves.",
            "It waits 0.9 s.").forEach(events::add);
        events.click("You kill broker 2.");
        events.add("Broker 2 leaves.");

        assertThat(events.latest()).map(event -> event.times() + " " + event.text()).containsExactly("1 Broker 1 joins.",
            "1 Broker 2 leaves.", "2 Broker 1 leaves.", "2 It waits 0.9 s.", "1 You kill broker 2.", "1 Broker 2 leaves.");
    }

    @Test
    @DisplayName("has each mark of the graphs once, at its time, and no second report of a new leader")
    void marks() {
        var events = new Events();
        var nowMs = System.currentTimeMillis();
        var past = new Past(List.of(), List.of(), List.of(new Past.Mark(nowMs - 90_000, "Broker 3 now leads readings [0]."),
            new Past.Mark(nowMs - 30_000, "Topic readings: retention.ms=1."),
            new Past.Mark(nowMs + 30_000, "Broker 2 now leads readings [0].")), List.of());
        var watch = new GraphWatch(() -> past, events);
        events.mark(0, "Broker 2 now leads readings-0.");

        watch.look();
        watch.look();

        assertThat(events.latest()).allMatch(event -> event.isMarked() && event.sinceClickMs() == null).map(Events.Event::text)
            .containsExactly("Broker 3 now leads readings [0].", "Topic readings: retention.ms=1.",
                "Broker 2 now leads readings-0.");
    }

    @Test
    @DisplayName("puts a click before its effects, even if they were noticed before its action had ended")
    void lateClick() {
        var events = new Events();
        events.mark(0, "Broker 2 now leads readings-0.");
        events.click(5_000, "You kill broker 1.");

        assertThat(events.latest()).map(Events.Event::kind).containsExactly(Events.Kind.CLICK, Events.Kind.CHANGE);
        assertThat(events.latest().getLast().sinceClickMs()).isBetween(1L, 5_000L);
    }

    @Test
    @DisplayName("does not lose a marked event among many others")
    void kept() {
        var events = new Events();
        events.mark(0, "Topic readings: retention.ms=1.");
        IntStream.range(0, 150).forEach(i -> events.add("Group " + i + " rebalances."));

        assertThat(events.latest()).hasSize(101).first().matches(Events.Event::isMarked);
    }
}
