package minibroker.log;

import static brokerfromscratch.testkit.check.Expect.expect;
import static minibroker.log.Readings.START;
import static minibroker.log.Readings.batch;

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
@DisplayName("Find the file with an offset")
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

    private void expectIndex(long offset, int index, String suspicion) {
        String found;
        try {
            found = String.valueOf(segments.indexOf(offset));
        } catch (RuntimeException e) {
            found = e.toString();
        }
        expect("indexOf(" + offset + "), where the segments begin at " + baseOffsets(), found).toBe(String.valueOf(index),
            suspicion);
    }

    @Test
    @DisplayName("an offset is in the last segment that begins at this offset or before it")
    @Must("find")
    void finds() {
        for (int index = 0; index < segments.size(); index++) {
            for (long offset = segments.get(index).baseOffset(); offset < segments.get(index).nextOffset(); offset++) {
                expectIndex(offset, index, "A segment contains its base offset, and all offsets up to the next segment. If you "
                    + "choose a later one, the consumer never gets the records in between.");
            }
        }
    }

    @Test
    @DisplayName("offsets outside of the log belong to the first or the last segment")
    @Must("outside")
    void outside() {
        expectIndex(START - 1, 0, "All segments begin after this offset. The answer is 0, not -1 and not an exception.");
        expectIndex(0, 0, "All segments begin after this offset. The answer is 0, not -1 and not an exception.");
        expectIndex(START + 10, 3, "This is the end of the log. A consumer that waits for the next reading asks for this "
            + "offset.");
        expectIndex(START + 5_000_000_000L, 3, "The last segment is the one that grows, so it will contain this offset one day.");
    }

    @Test
    @DisplayName("a new segment begins where the log ends")
    @Must("add")
    void adds() throws IOException {
        segments.add(segment(START + 10, 0));
        expect("the base offsets after add", baseOffsets()).toBe(List.of(START, START + 3, START + 4, START + 8, START + 10),
            "The log ended at this offset, so the new segment belongs there.");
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
                .toBe("IllegalStateException", "Offsets between two segments would be in no file, or in two. Compare the base "
                    + "offset with nextOffset() of the active segment.");
            expect("the base offsets after that", baseOffsets()).toBe(before, "Check first, and then change the list.");
        }
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(SegmentListCalls.class, 100);
    }
}
