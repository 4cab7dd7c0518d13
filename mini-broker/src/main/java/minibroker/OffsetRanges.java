package minibroker;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Some offsets, written as {@code 17,47-99}. {@link Resend} prints them after a failure, and reads them in the next run. */
final class OffsetRanges {
    private static final Pattern RANGE = Pattern.compile("(\\d{1,18})(?:-(\\d{1,18}))?");

    private record Range(long first, long last) {
        Range {
            if (first > last) {
                throw new IllegalArgumentException("the offsets " + first + "-" + last + " must be in ascending order");
            }
        }

        @Override
        public String toString() {
            return first == last ? Long.toString(first) : first + "-" + last;
        }
    }

    private final List<Range> ranges = new ArrayList<>();
    private boolean mayExtend;               // the last range

    /** @throws IllegalArgumentException if the text is not such a list */
    static OffsetRanges parse(String text) {
        var offsets = new OffsetRanges();
        for (var part : text.split(",", -1)) {
            var range = RANGE.matcher(part);
            if (!range.matches()) {
                throw new IllegalArgumentException(text + " is not a list of offsets, such as 17,47-99");
            }
            var first = Long.parseLong(range.group(1));
            offsets.ranges.add(new Range(first, range.group(2) == null ? first : Long.parseLong(range.group(2))));
        }
        return offsets;
    }

    boolean contains(long offset) {
        return ranges.stream().anyMatch(range -> range.first() <= offset && offset <= range.last());
    }

    /** Extends the last range to this offset, unless it has ended. So markers and compaction do not make the list long. */
    void add(long offset) {
        var last = ranges.size() - 1;
        if (mayExtend && ranges.get(last).last() < offset) {
            ranges.set(last, new Range(ranges.get(last).first(), offset));
        } else {
            ranges.add(new Range(offset, offset));
        }
        mayExtend = true;
    }

    void endRange() {
        mayExtend = false;
    }

    @Override
    public String toString() {
        return ranges.stream().map(Range::toString).collect(Collectors.joining(","));
    }
}
