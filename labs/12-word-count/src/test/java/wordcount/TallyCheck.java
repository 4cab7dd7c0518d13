package wordcount;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(3)
@DisplayName("Count each line once")
class TallyCheck {
    private static Tally tally(Occurrences... all) {
        var tally = Tally.NONE;
        for (var found : all) {
            tally = tally.plus(found);
        }
        return tally;
    }

    @Test
    @DisplayName("the occurrences in a new line are added")
    @Must("once-new")
    void addsNew() {
        expect("count after lines 0 and 1", tally(new Occurrences(2, "ship-1", 0), new Occurrences(1, "ship-1", 1)).count()).toBe(3L,
            "Line 0 has the word twice and line 1 once. A sender that is not in the tally yet has no last number; its first line may "
                + "be line 0.");
    }

    @Test
    @DisplayName("the old tally stays as it was")
    @Must("once-new")
    void doesNotChange() {
        var old = new Tally(7, new HashMap<>(Map.of("ship-1", 3L)));
        old.plus(new Occurrences(1, "ship-1", 4));
        expect("the old tally", old.toString()).toBe("7 ship-1:3",
            "Kafka Streams may still hold the old one, in its cache for example. If it is saved with the new number and the "
                + "old count, the line is never counted. Copy the map, then change the copy.");
    }

    @Test
    @DisplayName("a line that arrives again changes nothing")
    @Must("once-again")
    void ignoresAgain() {
        var line3 = new Occurrences(2, "ship-1", 3);
        var line5 = new Occurrences(1, "ship-1", 5);
        expect("count after lines 3, 3", tally(line3, line3).count()).toBe(2L,
            "The tally must contain the number of line 3 after it has counted it, and the same number is not a new line.");
        expect("count after lines 3, 5, 3, 5", tally(line3, line5, line3, line5).count()).toBe(3L,
            "After a crash, lines are read again from an older one on. Line 3 is older than the last one that was counted.");
        var later = new Occurrences(1, "ship-1", 3_000_000_000L);
        expect("count after lines 3, 3000000000, 3000000000", tally(line3, later, later).count()).toBe(3L,
            "A number of a line can be larger than an int.");
    }

    @Test
    @DisplayName("a late line of another sender counts")
    @Must("once-late")
    void countsLate() {
        expect("count after line 90 of ship-1 and line 4 of ship-2",
            tally(new Occurrences(1, "ship-1", 90), new Occurrences(1, "ship-2", 4)).count()).toBe(2L,
            "Each sender numbers its own lines. ship-2 was out of reach and sends now what it wrote before: this is late, not repeated.");
        expect("count after line 4 of ship-2 arrives again, too",
            tally(new Occurrences(1, "ship-2", 4), new Occurrences(1, "ship-1", 90), new Occurrences(1, "ship-2", 4)).count()).toBe(2L,
            "The tally must keep the last number of every sender, not only that of the newest one.");
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(TallyCalls.class);
    }
}
