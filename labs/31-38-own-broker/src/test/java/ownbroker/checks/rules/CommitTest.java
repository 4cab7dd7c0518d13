package ownbroker.checks.rules;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("33")
@Tag("33-commit-entry")
@DisplayName("Lab 33, step 1: SingleNode.commitEntry")
class CommitTest extends Scenario {
    private Path data;
    private Path forced;
    private Yours node;

    @BeforeEach
    void start() throws IOException {
        Yours.need("SingleNode", "journal");
        data = newFolder();
        forced = sandbox.keepForced(data, newFolder());
        node = nodeIn(data);
    }

    @Test
    @Order(1)
    @DisplayName("a change is made once, and the client gets its response")
    void responds() {
        var response = (CreateTopicsResponseData) create("readings");
        expect("the topics", "[readings]", topicsOf(node), "The next request must see the change.");
        expect("the response", Errors.NONE, Errors.forCode(response.topics().find("readings").errorCode()),
            "The topic was new. Only a second attempt would find that it exists.");
    }

    @Test
    @Order(2)
    @DisplayName("an acknowledged change survives a kill")
    void kill() throws IOException {
        create("readings");
        create("alarms");
        tell("The broker acknowledges both, is killed, and starts again.");
        var again = restartIn(data);
        expect("the topics", "[alarms, readings]", topicsOf(again), "A new process knows only what it finds in the journal.");
        expect("the number of entries", 2, again.part("journal").call("size"), "The replay carries out every entry.");
    }

    @Test
    @Order(3)
    @DisplayName("an acknowledged change survives a power loss")
    void powerLoss() throws IOException {
        create("readings");
        create("alarms");
        tell("The broker acknowledges both. The power fails, and the page cache is lost.");
        expect("the topics after the restart", "[alarms, readings]", topicsOf(restartIn(forced)),
            "The client was told that its change is stored, but that change wasn't on the disk yet.");
    }

    @Test
    @Order(4)
    @DisplayName("the half of a change that clients have seen survives a power loss")
    void halfChange() throws IOException {
        expectHalfChangeAfter("the power fails", forced);
    }

    @Test
    @Order(5)
    @DisplayName("that half survives a kill, too")
    void halfChangeAndKill() throws IOException {
        expectHalfChangeAfter("the broker is killed", data);
    }

    @Test
    @Order(6)
    @DisplayName("every kind of change is made once and is safe, in generated situations")
    void generated() throws IOException {
        new CommitSituations(this).commitEntry();
    }

    private void expectHalfChangeAfter(String crash, Path survivingData) throws IOException {
        create("alarms");
        var byName = new FailsForOneTopic();
        node.part("state").get("topics").write("byName", byName);
        tell("A client asks for readings and doors. A bug throws after the first, so other clients see readings.");
        try {
            node.call("commit", Yours.callStatic("Request", "parse", (Object) request("readings", "doors")));
        } catch (AssertionError expected) {
            tell("The client gets an error. Later, %s.", crash);
        }
        expect("the number of times it was applied", 1, byName.attempts,
            "Nothing undoes the half that has worked, so each attempt repeats it. For a Produce, that can store records twice.");
        var again = restartIn(survivingData);
        require(topicsOf(again).contains("readings"), "the topics after the restart: " + topicsOf(again),
            "The request failed, but it had already changed the state. The replay must repeat that.");
        expect("the number of entries", 2, again.part("journal").call("size"), "The replay carries out every entry.");
    }

    private Object create(String topic) {
        var request = Yours.callStatic("Request", "parse", (Object) request(topic));
        // An entry hides exceptions, so look for an earlier open task first.
        Yours.create("State").call("apply", request);
        tell("A client creates the topic %s.", topic);
        return node.call("commit", request);
    }

    private Yours restartIn(Path folder) throws IOException {
        sandbox.losePower();
        close(node.part("journal"));
        return nodeIn(folder);
    }

    private Yours nodeIn(Path folder) throws IOException {
        var started = Yours.create("SingleNode", settings(folder), Yours.create("State"));
        closedLater(started.part("journal"));
        return started;
    }

    private static String topicsOf(Yours node) {
        return node.part("state").get("topics").call("names").toString();
    }

    @SuppressWarnings("serial")
    private static final class FailsForOneTopic extends TreeMap<String, List<?>> {
        private int attempts;

        @Override
        public List<?> put(String name, List<?> partitions) {
            if (name.equals("doors")) {
                attempts++;
                throw new IllegalStateException("a bug that this test has planted");
            }
            return super.put(name, partitions);
        }
    }
}
