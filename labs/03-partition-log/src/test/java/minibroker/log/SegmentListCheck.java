package minibroker.log;

import static brokerfromscratch.testkit.check.Expect.expect;
import static minibroker.log.Readings.START;
import static minibroker.log.Readings.batch;

import brokerfromscratch.testkit.check.Expect;
import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.io.IOException;
import java.util.List;
import minibroker.segment.Segment;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(1)
@DisplayName("Step 1: Find the file with an offset")
class SegmentListCheck {
    private final LogSettings settings = Readings.settings();
    private Readings readings;
    private SegmentList segments;

    /** Four segments, with 3, 1, 4 and 2 readings. */
    @BeforeEach
    void fourSegments() throws IOException {
        readings = new Readings();
        segments = new SegmentList(List.of(segment(START, 3), segment(START + 3, 1), segment(START + 4, 4), segment(START + 8,
            2)));
    }

    private Segment segment(long baseOffset, int count) throws IOException {
        return count == 0 ? readings.segment(settings, baseOffset)
            : readings.segment(settings, baseOffset, batch(baseOffset, new long[count]));
    }

    private List<Long> baseOffsets() {
        return segments.all().stream().map(Segment::baseOffset).toList();
    }

    private Expect<String> expectIndex(long offset) {
        return expect("indexOf(" + offset + "), where the segments begin at " + baseOffsets(), indexOf(offset));
    }

    private String indexOf(long offset) {
        try {
            return String.valueOf(segments.indexOf(offset));
        } catch (RuntimeException e) {
            return e.toString();
        }
    }

    @Test
    @DisplayName("an offset is in the last segment that begins at this offset or before it")
    @Must("find")
    void finds() {
        var findsBases = List.of(indexOf(START), indexOf(START + 3), indexOf(START + 4)).equals(List.of("0", "1", "2"));
        for (int index = 0; index < segments.size(); index++) {
            for (long offset = segments.get(index).baseOffset(); offset < segments.get(index).nextOffset(); offset++) {
                expectIndex(offset)
                    .ifSo(findsBases && indexOf(offset).equals("" + (index + 1)), "the search returns the first segment that "
                        + "begins at or after the offset, so the consumer never gets the records in between.")
                    .toBe("" + index, "A segment contains its base offset, and all offsets up to the next segment.");
            }
        }
    }

    @Test
    @DisplayName("offsets outside of the log belong to the first or the last segment")
    @Must("outside")
    void outside() {
        expectIndex(START - 1).toBe("0", "All segments begin after this offset.");
        expectIndex(0).toBe("0", "All segments begin after this offset.");
        expectIndex(START + 10)
            .toBe("3", "This is the end of the log. A consumer that waits for the next reading asks for this offset.");
        expectIndex(START + 5_000_000_000L)
            .toBe("3", "The last segment is the one that grows, so it will contain this offset one day.");
    }

    @Test
    @DisplayName("a new segment begins where the log ends")
    @Must("add")
    void adds() throws IOException {
        segments.add(segment(START + 10, 0));
        expect("the base offsets after add of an empty segment that begins at " + (START + 10), baseOffsets()).toBe(
            List.of(START, START + 3, START + 4, START + 8, START + 10),
            "The log ended at this offset, so the new segment belongs there.");
    }

    @Test
    @DisplayName("an offset is also found after old segments were deleted and new ones added")
    @Must("find")
    void afterChanges() throws IOException {
        expectIndex(START + 4).toBe("2", "The third segment begins at this offset.");
        segments.removeFirst();
        segments.add(segment(START + 10, 2));
        expectIndex(START + 4)
            .toBe("1", "Since the last call of indexOf, the oldest segment was removed, and another one added.");
    }

    @Test
    @DisplayName("a segment that begins anywhere else is rejected")
    @Must("add")
    void rejects() throws IOException {
        var before = baseOffsets();
        for (var baseOffset : List.of(START + 9, START + 11, START + 5_000_000_000L)) {
            String found;
            try {
                segments.add(segment(baseOffset, 0));
                found = "no exception";
            } catch (IllegalStateException e) {
                found = "IllegalStateException";
            }
            expect("add of a segment that begins at %d, where the log ends at %d".formatted(baseOffset, START + 10), found)
                .ifSo(baseOffset > START + 10 && found.equals("no exception"),
                    "a segment that begins too early is rejected, but not every one that leaves a gap.")
                .toBe("IllegalStateException", "Offsets between two segments would be in no file, or in two.");
            expect("the base offsets after add has rejected a segment", baseOffsets())
                .ifSo(baseOffsets().contains(baseOffset), "the segment is added before the exception is thrown.")
                .toBe(before, "A segment that was rejected does not change the list.");
        }
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(SegmentListCalls.class, 80);
    }
}
