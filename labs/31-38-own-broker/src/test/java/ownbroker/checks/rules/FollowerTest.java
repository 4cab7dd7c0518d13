package ownbroker.checks.rules;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("37")
@DisplayName("Lab 37, step 1: Replication.fits and Replication.store")
class FollowerTest extends Scenario {
    @Test
    @Order(1)
    @Tag("37-fits")
    @DisplayName("an excerpt doesn't fit after a gap or after a different entry")
    void doesNotFit() throws IOException {
        expectFits("1 1", 3, 1, false, "It has nothing at index 2, so these entries would leave a gap.");
        expectFits("", 1, 1, false, "It has nothing at index 0, so these entries would leave a gap.");
        expectFits("1 1", 2, 2, false, "The leader's entry at index 1 was written in term 2, and the follower's in term 1.");
        expectFits("1 3", 2, 2, false, "A higher term doesn't help: at index 1, the two journals have different entries.");
        expectFits("1 1 2", 2, 2, false, "Its last entry has term 2, but the one at index 1 doesn't.");
    }

    @Test
    @Order(2)
    @Tag("37-fits")
    @DisplayName("all other excerpts fit")
    void fits() throws IOException {
        expectFits("1 1 2", 3, 2, true, "This excerpt starts exactly where the journal ends.");
        expectFits("", 0, 0, true, "An empty journal must be able to get its first entry.");
        expectFits("1 1 2 2", 2, 1, true, "The journals agree before index 2. A message may be late, or sent twice.");
        expectFits("1 1", 0, 0, true, "Nothing comes before index 0, so all journals agree there.");
    }

    @Test
    @Order(3)
    @Tag("37-store")
    @DisplayName("a follower has each entry once, at the leader's index")
    void appends() throws IOException {
        var follower = follower("1 1");
        store(follower, 2, 1, 0, "2 3");
        expect("the journal", "1 1 2 3", termsOf(follower), "It lacked both entries, and each keeps its term.");
        store(follower, 1, 1, 0, "1 2");
        expect("the journal", "1 1 2 3", termsOf(follower), "This message is late, and the follower already has its entries.");
        store(follower, 3, 2, 0, "3 4 5");
        expect("the journal", "1 1 2 3 4 5", termsOf(follower), "It had the first of these entries, but not the other two.");
    }

    @Test
    @Order(4)
    @Tag("37-store")
    @DisplayName("a YES survives a power loss, and a heartbeat doesn't wait for the disk")
    void powerLoss() throws IOException {
        Yours.need("Replication", "store");
        var data = newFolder();
        var follower = Yours.create("Replication", closedLater(Yours.create("Journal", data)), Yours.create("State"), 3);
        var forced = sandbox.keepForced(data, newFolder());
        tell("A follower has an empty journal.");
        store(follower, 0, 0, 0, "");
        require(Files.notExists(forced.resolve("journal")), "It has waited for the disk.",
            "A heartbeat has nothing to store, and ten of them arrive each second.");
        store(follower, 0, 0, 0, "1 1");
        tell("It says YES, and the leader acknowledges both entries. The power fails.");
        sandbox.losePower();
        expect("the number of entries after the restart", 2, closedLater(Yours.create("Journal", forced)).call("size"),
            "The leader has counted copies that were only in the page cache.");
    }

    @Test
    @Order(5)
    @Tag("37-store")
    @DisplayName("a follower applies what the leader has committed, and no more")
    void applies() throws IOException {
        var follower = follower("");
        Yours.need("Replication", "store");
        // An entry hides exceptions, so look for an earlier open task first.
        Yours.create("State").call("apply", Yours.callStatic("Request", "parse", (Object) request("alarms")));
        var entries = Stream.of("alarms", "doors", "readings").map(topic -> Yours.create("Entry", 1, request(topic)).object());
        tell("It gets three entries that create alarms, doors and readings. The first is committed.");
        follower.call("store", Yours.create("Excerpt", 0, 0, 1, entries.toList()));
        expect("the topics", List.of("alarms"), topicsOf(follower),
            "It must apply what is committed. The other entries may never reach a majority.");
        store(follower, 3, 1, 2, "");
        expect("the topics", List.of("alarms", "doors"), topicsOf(follower), "A heartbeat can announce a commit, too.");
    }

    @Test
    @Order(6)
    @Tag("37-store")
    @DisplayName("a follower applies only entries that it knows to be the leader's")
    void appliesOnlyCompared() throws IOException {
        var follower = follower("1 1 1");
        tell("The leader has [1 2 2 2], all committed.");
        store(follower, 1, 1, 4, "");
        expect("committed()", 1, follower.call("committed"),
            "This excerpt vouches only for index 0. The follower's other entries aren't the ones that were committed.");
        store(follower, 0, 0, 4, "1");
        expect("committed()", 1, follower.call("committed"), "This excerpt has an entry, but it also ends after index 0.");
    }

    @Test
    @Order(7)
    @Tag("37-fits")
    @DisplayName("exactly the right excerpts fit, in generated situations")
    void generatedFits() throws IOException {
        new FollowerSituations(this, "fits").fits();
    }

    @Test
    @Order(8)
    @Tag("37-store")
    @DisplayName("a follower keeps what its YES promises, in generated situations")
    void generatedStores() throws IOException {
        new FollowerSituations(this, "store").store();
    }

    private void expectFits(String terms, int start, int termBefore, boolean expected, String why) throws IOException {
        startOver();
        var follower = follower(terms);
        expect("fits", expected, follower.call("fits", excerpt(start, termBefore, 0, "4")), why);
        expect("fits", expected, follower.call("fits", excerpt(start, termBefore, 0, "")), "A heartbeat is no exception. " + why);
    }

    private void store(Yours follower, int start, int termBefore, int committed, String terms) {
        follower.call("store", excerpt(start, termBefore, committed, terms));
    }

    private static Object topicsOf(Yours follower) {
        return follower.part("state").get("topics").call("names");
    }
}
