package ownbroker.checks.rules;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("32")
@Tag("32-may-send")
@DisplayName("Lab 32, step 3: Partition.maySend")
class FetchLimitTest extends Scenario {
    @Test
    @Order(1)
    @DisplayName("batches are sent while there is room")
    void fits() {
        for (var atLeastOne : List.of(true, false)) {
            expectSent(0, 2_000, atLeastOne, true, "The consumer has room for it.");
            expectSent(500, 2_000, atLeastOne, true, "The consumer has room for it.");
            expectSent(1_000, 2_000, atLeastOne, true, "It fits exactly.");
        }
        expectSent(1_001, 2_000, false, false, "The limit is for all of this partition's batches together.");
    }

    @Test
    @Order(2)
    @DisplayName("a large batch doesn't leave a consumer stuck")
    void stuck() {
        expectSent(0, 100, true, true, "With an empty response, the consumer would ask for the same offset forever.");
        expectSent(0, 0, true, true, "With an empty response, the consumer would ask for the same offset forever.");
    }

    @Test
    @Order(3)
    @DisplayName("a consumer that makes progress gets no more than its limit")
    void limited() {
        expectSent(1_000, 100, true, false, "The consumer already gets a batch from this partition, so it isn't stuck.");
        expectSent(50, 100, true, false, "The consumer already gets a batch from this partition, so it isn't stuck.");
        expectSent(0, 100, false, false, "A consumer of a hundred partitions would get a hundred oversized batches.");
        expectSent(0, -900, false, false, "An earlier partition has used more than all the room.");
    }

    @Test
    @Order(4)
    @DisplayName("a batch is sent exactly when it should be, in generated situations")
    void generated() throws IOException {
        new FetchSituations(this).maySend();
    }

    private void expectSent(int usedBytes, int maxBytes, boolean atLeastOne, boolean expected, String why) {
        startOver();
        tell("The partitions before this one have added %s to the response.", atLeastOne ? "nothing" : "records");
        tell("This one has used %d of its %d bytes, and its next batch has 1000.", usedBytes, maxBytes);
        expect("maySend", expected, Yours.callStatic("Partition", "maySend", 1_000, usedBytes, maxBytes, atLeastOne), why);
    }
}
