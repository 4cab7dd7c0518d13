package minibroker.share;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * How far a share group is in one partition, at one moment.
 *
 * <pre>
 *                 startOffset
 *                 ▼
 *   ··· finished │ 7 8 acquired │ 9 10 11 acknowledged │ 12 available, 1 delivery │ 13 ··· never delivered
 * </pre>
 *
 * @param startOffset all records before it are finished; {@link #NO_OFFSET} if the group has not begun
 * @param ranges      the records from there on, in the order of their offsets. The constructor joins neighbours, and leaves out
 *                    available records that were never delivered, so equal states have equal lists
 */
public record ShareState(long startOffset, List<RecordRange> ranges) {
    public static final long NO_OFFSET = -1;
    /** No log becomes this long, and a window can be added to it. */
    static final long MAX_OFFSET = Long.MAX_VALUE / 2;

    /** The offsets from {@code first} to before {@code end}. */
    record Span(long first, long end) {
        boolean hasOffsetBefore(long offset) {
            return first < Math.min(end, offset);
        }
    }

    public ShareState {
        var end = startOffset;
        for (var range : ranges) {
            if (range.first() < Math.max(0, end)) {
                throw new IllegalArgumentException("%s begins before offset %d".formatted(range, end));
            }
            end = range.end();
        }
        ranges = RecordRange.joined(
                ranges.stream().filter(range -> range.state() != RecordState.AVAILABLE || range.deliveries() > 0).toList());
        if (startOffset < NO_OFFSET || startOffset > MAX_OFFSET || ranges.stream().anyMatch(range -> range.end() > MAX_OFFSET)) {
            throw new IllegalArgumentException("no log has these offsets: %d, %s".formatted(startOffset, ranges));
        }
    }

    /** Returns the state of a group that begins at this offset. */
    public static ShareState startingAt(long offset) {
        return new ShareState(offset, List.of());
    }

    /** Returns how many records from the start offset on are finished. */
    public long finished() {
        return ranges.stream().filter(range -> range.state().isFinished()).mapToLong(RecordRange::size).sum();
    }

    /** Returns how many records from {@code first} to before {@code end} are not finished. */
    long unfinished(long first, long end) {
        return Math.max(0, end - Math.max(first, startOffset)) - count(first, end, range -> range.state().isFinished());
    }

    /** Returns how many of those records have no lock. */
    long available(long first, long end) {
        return unfinished(first, end) - count(first, end, range -> range.lock() != null);
    }

    /** Returns how many records from {@code first} to before {@code end} are in {@code wanted} ranges. */
    long count(long first, long end, Predicate<RecordRange> wanted) {
        return ranges.stream().filter(wanted)
                .mapToLong(range -> Math.max(0, Math.min(end, range.end()) - Math.max(first, range.first()))).sum();
    }

    /** Returns the offset from which no record was ever delivered or skipped. */
    long endOffset() {
        return ranges.isEmpty() ? startOffset : ranges.get(ranges.size() - 1).end();
    }

    /** Returns true if less than a quarter of the window is left for new records. */
    boolean isNearlyFull(ShareLimits limits) {
        return endOffset() - startOffset > limits.window() * 3L / 4;
    }

    /** Returns the state in which all records from {@code offset} on are new. */
    ShareState truncatedTo(long offset) {
        return new ShareState(Math.min(startOffset, offset), ranges.stream().filter(range -> range.first() < offset)
                .map(range -> range.at(range.first(), Math.min(offset, range.end()))).toList());
    }

    Stream<Lock> locks() {
        return ranges.stream().map(RecordRange::lock).filter(Objects::nonNull);
    }

    /** Returns the offsets from which the next fetch takes its records, unless they are {@link #isSuspect suspects}. */
    Span nextTogether(ShareLimits limits) {
        var first = startOffset;
        var end = startOffset + limits.window();
        for (var range : ranges) {
            if (range.first() > first && isWaitingSuspect(range, limits)) {
                return new Span(first, Math.min(end, range.first()));
            } else if (range.first() == first && (range.state() != RecordState.AVAILABLE || isWaitingSuspect(range, limits))) {
                first = range.end();
            }
        }
        return new Span(first, end);
    }

    /**
     * Returns the offsets from the first of the suspects with the fewest deliveries, so that an outage doesn't use up all
     * deliveries of one record before the next is tried. A last delivery comes alone.
     */
    Span nextSuspects(ShareLimits limits) {
        var windowEnd = startOffset + limits.window();
        return ranges.stream().filter(range -> range.first() < windowEnd && isWaitingSuspect(range, limits))
                .min(Comparator.comparingInt(RecordRange::deliveries).thenComparing(RecordRange::first))
                .map(next -> new Span(next.first(),
                        next.deliveries() + 1 < limits.deliveries() ? Math.min(windowEnd, endOfEquals(next)) : next.first() + 1))
                .orElse(new Span(MAX_OFFSET, MAX_OFFSET));
    }

    /** Returns the next offset of an available record that has another delivery count than these. */
    private long endOfEquals(RecordRange available) {
        var end = available.end();
        for (var range : ranges) {
            var isOther = range.state() == RecordState.AVAILABLE && range.deliveries() != available.deliveries();
            end = range.first() == end && !isOther ? range.end() : end;
        }
        return end;
    }

    /**
     * Returns the first {@code size} offsets of the {@link #nextSuspects suspects}, or more if those have failed without a
     * neighbour. Such a record is probably no victim of a poison pill, and a poll for each would hold up new records.
     */
    Span portion(Span suspects, int size) {
        var neighbours = ranges.stream()
                .filter(range -> range.first() >= suspects.first && range.state() == RecordState.AVAILABLE && range.size() > 1)
                .mapToLong(RecordRange::first).findFirst().orElse(MAX_OFFSET);
        var end = size == 0 ? suspects.first : Math.max(suspects.first + size, neighbours);
        return new Span(suspects.first, Math.min(end, suspects.end));
    }

    /**
     * Returns true for a record's last delivery, and for the one before if the limit is at least five. Such a record may crash
     * each worker (a poison pill), and would use up the deliveries of others.
     */
    static boolean isSuspect(int delivery, ShareLimits limits) {
        return delivery >= (limits.deliveries() < 5 ? limits.deliveries() : limits.deliveries() - 1);
    }

    private static boolean isWaitingSuspect(RecordRange range, ShareLimits limits) {
        return range.state() == RecordState.AVAILABLE && isSuspect(range.deliveries() + 1, limits);
    }
}
