package wordcount;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(3)
@DisplayName("Step 3: Count each line once")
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
        expect("count after line 1", tally(new Occurrences(2, "ship-1", 1)).count()).toBe(2L,
            "The tally was empty, and line 1 has the word twice.");
        expect("count after lines 0 and 1", tally(new Occurrences(2, "ship-1", 0), new Occurrences(1, "ship-1", 1)).count())
            .ifSo(tally(new Occurrences(2, "ship-1", 0)).count() == 0, "line 0 of a new sender is taken for a repeated one.")
            .toBe(3L, "Line 0 has the word twice and line 1 once. The first line of a sender can have the number 0.");
    }

    @Test
    @DisplayName("the old tally stays as it was")
    @Must("once-new")
    void doesNotChange() {
        var old = new Tally(7, new HashMap<>(Map.of("ship-1", 3L)));
        old.plus(new Occurrences(1, "ship-1", 4));
        expect("the old tally after its plus was called with line 4 of ship-1", old.toString()).toBe("7 ship-1:3",
            "The caller may use the old tally again, as it does with Tally.NONE for each new word. With the new number and the "
                + "old count, the line is never counted.");
    }

    @Test
    @DisplayName("a line that arrives again changes nothing")
    @Must("once-again")
    void ignoresAgain() {
        var line3 = new Occurrences(2, "ship-1", 3);
        var line5 = new Occurrences(1, "ship-1", 5);
        expect("count after lines 3, 3", tally(line3, line3).count())
            .mustIf(!tally(line3).lastNumbers().containsValue(3L), "once-new")
            .ifSo(tally(line3, line3).count() == 4 && tally(line3, new Occurrences(1, "ship-1", 2)).count() == 2,
                "only a smaller number counts as repeated. The same number is not a new line either.")
            .toBe(2L, "Line 3 of ship-1 has the word twice, and arrives twice.");
        expect("count after lines 3, 5, 3, 5", tally(line3, line5, line3, line5).count())
            .mustIf(!tally(line3, line5).lastNumbers().containsValue(5L), "once-new").toBe(3L,
            "Line 3 has the word twice, and line 5 once. After a crash, reading resumes at an earlier line.");
        var later = new Occurrences(1, "ship-1", 3_000_000_000L);
        expect("count after lines 3, 3000000000, 3000000000", tally(line3, later, later).count()).toBe(3L,
            "Line 3 has the word twice, and line 3000000000 once.");
    }

    @Test
    @DisplayName("a late line from another sender counts")
    @Must("once-late")
    void countsLate() {
        var early = new Occurrences(1, "ship-1", 90);
        var late = new Occurrences(1, "ship-2", 4);
        expect("count after line 90 of ship-1 and line 4 of ship-2", tally(early, late).count())
            .ifSo(tally(early, late).count() == 1 && tally(early, new Occurrences(1, "ship-2", 91)).count() == 2,
                "the number is compared with that of another sender.")
            .toBe(2L, "Each line has the word once. Each sender numbers its own lines, so this is late, not repeated.");
        expect("count after line 4 of ship-2, line 90 of ship-1, and line 4 of ship-2 again", tally(late, early, late).count())
            .mustIf(tally(late, early).lastNumbers().size() < 2, "once-new").must("once-again")
            .toBe(2L, "Each line has the word once, and the third one is repeated.");
    }

    @Test
    @DisplayName("a tally remembers the number of each sender, however many there are")
    @Must("once-new")
    void remembersAll() {
        var late = new Occurrences(1, "ship-2", 4);
        var numbers = new HashMap<String, Long>();
        IntStream.rangeClosed(3, 20_001).forEach(ship -> numbers.put("ship-" + ship, 7L));
        expect("the senders in a tally", new Tally(19_999, numbers).plus(late).lastNumbers().size()).toBe(20_000,
            "It had 19999 senders before a line from a new one. Each of them can still repeat its last line.");
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(TallyCalls.class);
    }
}
