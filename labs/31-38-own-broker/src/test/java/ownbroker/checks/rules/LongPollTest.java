package ownbroker.checks.rules;

import java.io.IOException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import ownbroker.checks.rules.LongPollPlay.Event;

/** No test really waits: the clock jumps to the next thing that happens. */
@Tag("33")
@Tag("33-fetch-waits")
@DisplayName("Lab 33, step 4: ReadRequests.fetch")
class LongPollTest extends Scenario {
    @Test
    @Order(1)
    @DisplayName("a consumer that has something to read doesn't wait")
    void stored() {
        fetch(1, 500).withStored(1).play();
    }

    @Test
    @Order(2)
    @DisplayName("a Fetch for a quiet partition waits until its time is up, and no longer")
    void quiet() {
        fetch(1, 500).play();
        fetch(1, 0).play();
    }

    @Test
    @Order(3)
    @DisplayName("a record that arrives is sent immediately")
    void arrival() {
        fetch(1, 500).at(120, Event.READING).play();
    }

    @Test
    @Order(4)
    @DisplayName("a Fetch that wakes too early waits on, but only for the rest of its time")
    void wokenEarly() {
        fetch(1, 500).at(200, Event.OTHER_TOPIC).at(400, Event.OTHER_TOPIC).play();
        fetch(2 * LongPollPlay.BATCH_BYTES, 500).at(100, Event.READING).at(300, Event.READING).play();
        fetch(2 * LongPollPlay.BATCH_BYTES, 500).at(100, Event.READING).play();
    }

    @Test
    @Order(5)
    @DisplayName("a Fetch doesn't wait when waiting can't help")
    void hopeless() {
        fetch(10_000, 500).withStored(3).withRoomFor(2).play();
        fetch(1, 500).at(250, Event.DELETION).play();
    }

    @Test
    @Order(6)
    @DisplayName("a response leaves neither early nor late, in generated situations")
    void generated() throws IOException {
        new FetchSituations(this).fetch();
    }

    private LongPollPlay fetch(int minBytes, int maxWaitMs) {
        startOver();
        return new LongPollPlay(this, minBytes, maxWaitMs);
    }
}
