package minibroker.topics;

import java.util.function.Supplier;

/** Remembers the last result of a computation that is often repeated with the same input. Any thread may use it. */
final class LastResult<T> {
    private record Entry<T>(Object input, T result) {}

    private Entry<T> last;                   // null at first; immutable, so a race only repeats the computation

    /** Returns what {@code compute} returns. That must depend only on {@code input}, which must be immutable. */
    T of(Object input, Supplier<T> compute) {
        var entry = last;
        if (entry == null || !entry.input().equals(input)) {
            entry = new Entry<>(input, compute.get());
            last = entry;
        }
        return entry.result();
    }
}
