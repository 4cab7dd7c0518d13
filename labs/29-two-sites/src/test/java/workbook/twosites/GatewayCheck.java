package workbook.twosites;

import static brokerfromscratch.testkit.check.Expect.expect;
import static brokerfromscratch.testkit.twosites.SitesByHand.names;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.Review;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.story.Stories;
import brokerfromscratch.testkit.twosites.SiteByHand;
import brokerfromscratch.testkit.twosites.SitesByHand;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(1)
@DisplayName("Change the site, and send again")
class GatewayCheck {
    private static final long CLOCK_MS = 1_800_000_000_000L;

    private final SitesByHand both = new SitesByHand();
    private Gateway gateway;                     // created in the check, so that an open constructor counts as a todo

    private Gateway gateway() {
        if (gateway == null) {
            gateway = new Gateway(both.east, both.west, 30_000);
        }
        return gateway;
    }

    private void add(String... names) {
        Stream.of(names).map(SitesByHand::reading).forEach(gateway()::add);
    }

    private void uploadAt(int... seconds) {
        IntStream.of(seconds).forEach(second -> gateway().upload(CLOCK_MS + 1_000L * second));
    }

    /** Returns all readings that were sent to a site, with or without success. */
    private List<String> sentTo(SiteByHand site) {
        return both.sends.stream().filter(send -> send.site().equals(site.name())).flatMap(send -> send.readings().stream())
            .toList();
    }

    private static List<String> storedAt(SiteByHand site) {
        return names(site.readings()).stream().sorted().toList();
    }

    /** East acknowledges a1, b1, a2 and b2, the mirror copies only those of b, and east fails while a3 is sent. */
    private void loseEast() {
        add("a1", "b1", "a2", "b2");
        uploadAt(0);
        both.east.mirror(1, 2);
        both.east.fail();
        add("a3");
        uploadAt(10, 25, 45, 46);
    }

    @Test
    @DisplayName("the readings go to the first site, once, and in their order")
    @Must("send")
    void sendsOnce() {
        add("c1", "a1", "b1");
        uploadAt(0, 10);
        add("a2");
        uploadAt(20, 3_600);
        expect("the readings that were sent to west", sentTo(both.west)).toBe(List.of(),
            "East works. The mirror brings the readings to west, so the ship need not pay for them twice.");
        var sent = sentTo(both.east);
        expect("the readings that were sent to east", sent).toBe(List.of("c1", "a1", "b1", "a2"), sent.size() > 4
            ? "To keep a reading is not to send it again. Remember which ones this site has acknowledged."
            : "Send each reading, the oldest one first.");
    }

    @Test
    @DisplayName("readings whose send has failed are sent again")
    @Must("send")
    void repeatsFailed() {
        both.east.fail();
        add("a1", "b1");
        uploadAt(0);
        both.east.recover();
        uploadAt(5);
        expect("the readings at east", storedAt(both.east)).toBe(List.of("a1", "b1"),
            "The first send has thrown. A reading is acknowledged only when send returns.");
    }

    @Test
    @DisplayName("the first site gets its readings while the second one is down")
    @Must("send")
    void secondIsDown() {
        both.west.fail();
        for (int number = 1; number <= 4; number++) {
            add("a" + number);
            uploadAt(20 * number);
        }
        expect("the readings at east", storedAt(both.east)).toBe(List.of("a1", "a2", "a3", "a4"),
            "Only west is down. An exception of has must not prevent the send, and is no reason to change the site.");
    }

    @Test
    @DisplayName("a reading is kept while only one site has it, however long that takes")
    @Must("keep")
    void keepsUntilCopied() {
        add("a1", "b1");
        uploadAt(0, 10, 100_000);
        expect("the kept readings, if the mirror has copied nothing", names(gateway().kept())).toBe(List.of("a1", "b1"),
            "An acknowledgement means that one site has the reading. Only the other site can tell you that it has a copy.");
    }

    @Test
    @DisplayName("a reading is forgotten when both sites have it, also before an older one")
    @Must("keep")
    void forgetsCopied() {
        add("a1", "b1", "a2", "b2");
        uploadAt(0);
        both.east.mirror(1, 1);
        uploadAt(10, 20);
        var kept = names(gateway().kept());
        expect("the kept readings, if the mirror has copied only b1", kept).toBe(List.of("a1", "a2", "b2"),
            kept.contains("b1") ? "Ask the other site which readings it has, and forget those."
                : "Each partition is mirrored by itself. That b1 has arrived says nothing about other readings.");
    }

    @Test
    @DisplayName("after a change, readings are kept until the first site has them, too")
    @Must("keep")
    void keepsAfterChange() {
        loseEast();
        add("b3");
        uploadAt(50, 60);
        var kept = names(gateway().kept());
        expect("the kept readings while east is down", kept).toSatisfy(kept.containsAll(List.of("a3", "b3")),
            "a3 and b3 among them", "Only west has these. After a change, the site to ask is east.");
        both.east.recover();
        both.west.mirror(0, 10);
        both.west.mirror(1, 10);
        uploadAt(70, 80);
        expect("the kept readings when both sites have all", names(gateway().kept())).toBe(List.of(),
            "East is back, and the mirror has brought it the readings of west. Ask east.");
    }

    @Test
    @DisplayName("short failures do not change the site")
    @Must("change")
    void isPatient() {
        for (int hour = 1; hour <= 3; hour++) {
            add("a" + hour);
            both.east.fail();
            uploadAt(3_600 * hour, 3_600 * hour + 1, 3_600 * hour + 2, 3_600 * hour + 3, 3_600 * hour + 28);
            both.east.recover();
            uploadAt(3_600 * hour + 29);
            expect("the readings that were sent to west", sentTo(both.west)).toBe(List.of(), hour == 1
                ? "East has failed for 28 s, and patienceMs is 30 s. Count the time from the first send that has failed."
                : "East has failed for 28 s in each hour, and worked in between. A success ends the row of failures, and "
                    + "the next row begins with its first failure.");
        }
    }

    @Test
    @DisplayName("the gateway changes when its patience is over, and stays when the first site is back")
    @Must("change")
    void changesAndStays() {
        loseEast();
        expect("the readings that were sent to west", sentTo(both.west)).toSatisfy(sentTo(both.west).contains("a3"),
            "a3 among them", "Each send to east has failed from second 10 to second 45, and patienceMs is 30 s.");
        both.east.recover();
        both.sends.clear();
        add("b3");
        uploadAt(50, 500);
        expect("the readings that were sent to east after its return", sentTo(both.east)).toBe(List.of(),
            "West works, so stay there. A site that has just come back may fail again.");
    }

    @Test
    @DisplayName("if both sites fail, each gets the same patience, and the first one is tried again")
    @Must("change")
    void changesBack() {
        both.west.fail();
        loseEast();
        both.sends.clear();
        uploadAt(50, 55, 60);
        expect("the readings that were sent to east soon after the change", sentTo(both.east)).toBe(List.of(),
            "West has not failed for 30 s yet. Count anew after a change.");
        both.east.recover();
        uploadAt(80, 90, 100);
        expect("the readings at east", storedAt(both.east)).toBe(List.of("a1", "a2", "a3", "b1", "b2"),
            "West has failed for more than 30 s, too. Perhaps only the ship was offline, so change again.");
    }

    @Test
    @DisplayName("the second site gets what the first one has acknowledged, but not passed on")
    @Must("again")
    void sendsAgain() {
        loseEast();
        expect("the readings at west", storedAt(both.west)).toBe(List.of("a1", "a2", "a3", "b1", "b2"),
            "East has acknowledged a1 and a2, but was lost before the mirror copied them. Its acknowledgement is void at west.");
    }

    @Test
    @DisplayName("the second site gets all readings, also if the mirror was a day behind")
    @Must("again")
    void sendsManyAgain() {
        for (int hour = 0; hour < 24; hour++) {
            add(IntStream.range(100 * hour, 100 * hour + 100).mapToObj(number -> "a" + number).toArray(String[]::new));
            uploadAt(3_600 * hour);
        }
        both.east.fail();
        add("b1");
        uploadAt(90_000, 90_040, 90_041);
        expect("the number of readings at west", both.west.readings().size()).toBe(2_401,
            "The mirror has copied none of them. Neither the age nor the number of the readings is a reason to leave one out.");
    }

    @Test
    @DisplayName("in 200 random voyages, no reading is lost, and the site changes only when it should")
    @Must("again")
    void randomVoyages() {
        Stories.check(200, RandomVoyage.story());
    }

    @Test
    @DisplayName("what the mirror has copied is not sent again")
    @Review
    void sendsLittle() {
        loseEast();
        expect("the readings that were sent to west", sentTo(both.west)).toBe(List.of("a1", "a2", "a3"),
            "West had b1 and b2 from the mirror. A duplicate does no harm, but the satellite is slow: ask before you send.");
    }
}
