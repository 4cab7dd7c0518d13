package minibroker.fetch;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.List;
import minibroker.fetch.TestPartitions.Wanted;
import minibroker.wire.testkit.CapturedResponse;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(3)
@DisplayName("Answer when there is enough")
class EnoughCheck {
    private static final int MAX_BYTES = 1_000_000;

    private final TestPartitions partitions = new TestPartitions();
    private final CapturedResponse response = new CapturedResponse();

    private PendingFetch fetch(int minBytes, int maxWaitMs, Integer... from) {
        return partitions.fetch(new Wanted(minBytes, MAX_BYTES, MAX_BYTES, maxWaitMs, List.of(from)), response);
    }

    /** Calls tryComplete. What it returns and what it does must be the same. */
    private void expectAnswer(String when, PendingFetch fetch, boolean expected, String suspicion) {
        expect("tryComplete " + when, fetch.tryComplete()).toBe(expected, suspicion);
        expect("a response was sent " + when, response.isThere()).toBe(expected,
            "Return true if you have called `answer`, and false if you have not.");
    }

    @Test
    @DisplayName("a fetch waits until its partitions have enough bytes together")
    @Must("enough")
    void enough() {
        var size = partitions.append(0, 3);
        var fetch = fetch(2 * size, 500, 0, 1, 2);
        expectAnswer("with half of the bytes", fetch, false, "There are fewer than `minBytes` bytes, and the client has time.");
        partitions.append(2, 3);
        expectAnswer("with the other half in another partition", fetch, true,
            "Add up the bytes of all readings. Exactly `minBytes` bytes are enough.");
        expect("the bytes in the response", TestPartitions.bytes(response)).toBe(List.of(size, 0, size),
            "Answer with the readings whose bytes you have counted.");
    }

    @Test
    @DisplayName("if minBytes does not fit into the response, a full response is enough")
    @Must("enough")
    void full() {
        partitions.append(0, 3);
        expectAnswer("with a full response of 100 bytes",
            partitions.fetch(new Wanted(5_000, 100, MAX_BYTES, 500, List.of(0)), response), true,
            "The client wants at least 5000 bytes, and at most 100. Compare with the field `minBytes`, which never is larger "
                + "than the response.");
    }

    @Test
    @DisplayName("a client that does not want to wait gets an immediate response")
    @Must("no-wait")
    void noWait() {
        expectAnswer("if the client waits for 0 ms", fetch(1, 0, 0, 1), true,
            "`mustNotWait` is true. An empty response is not an error.");
    }

    @Test
    @DisplayName("an error ends the wait, unless it was there from the start")
    @Must("no-wait")
    void errors() {
        var fetch = fetch(1, 500, 7, 0, 1);
        expectAnswer("if one of three partitions does not exist", fetch, false,
            "The client would get its response immediately, and ask again immediately, as long as the topic is missing. "
                + "`mustNotWait` knows which errors count.");
        partitions.loseLeadership(1);
        expectAnswer("after another broker has become the leader of a partition", fetch, true,
            "`mustNotWait` is true: the client must look for the new leader.");
    }

    @Test
    @DisplayName("when its time is over, a fetch is answered with the data available then")
    @Must("now")
    void expires() {
        var fetch = fetch(5_000, 500, 0, 1);
        fetch.tryComplete();
        var size = partitions.append(1, 3);
        fetch.expire();
        expect("a response was sent by expire", response.isThere()).toBe(true,
            "The client has waited long enough. It gets what is there, even if it is nothing.");
        expect("the bytes in the response", TestPartitions.bytes(response)).toBe(List.of(0, size),
            "A record was written since the last attempt. Read again.");
    }

    @Test
    @DisplayName("a waiting fetch keeps no file open")
    @Must("release")
    void releases() {
        var fetch = fetch(5_000, 500, 0, 1);
        for (int i = 0; i < 5; i++) {
            partitions.append(i % 2, 1);
            fetch.tryComplete();
        }
        expect("the deleted files that are still open", partitions.filesHeld()).toBe(0,
            "Each attempt returns readings, and each reading keeps its file open. Release all readings with which you do not "
                + "answer. Otherwise the disk becomes full of deleted files.");
    }

    @Test
    @DisplayName("a response keeps its files open until it was sent")
    @Must("release")
    void keepsUntilSent() {
        partitions.append(0, 3);
        partitions.append(1, 3);
        fetch(1, 500, 0, 1).tryComplete();
        expect("the files that are open for the response", partitions.filesHeld()).toBe(2,
            "The bytes are read from the file when they are sent, which is later. `answer` releases the readings after that, so "
                + "do not release them yourself.");
        response.sent();
        expect("the deleted files that are still open after it was sent", partitions.filesHeld()).toBe(0,
            "You have read more than once, but only the last readings were released. Answer with the readings that you have.");
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(EnoughCalls.class, 23);
    }
}
