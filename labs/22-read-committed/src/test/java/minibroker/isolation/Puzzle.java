package minibroker.isolation;

import java.util.ArrayList;
import java.util.List;

/** {@code lab diagnose 22}: shows a log, and what a read-committed consumer gets from a broker with a bug. */
final class Puzzle {
    private static final int OFFSETS_PER_FETCH = 2;

    private final LogInWords log = new LogInWords();
    private int position;

    private Puzzle() {}

    public static void main(String[] arguments) {
        System.out.println("A, B and C write in transactions. After each part, the log is replicated and one consumer reads on.");
        var puzzle = new Puzzle();
        for (var part : List.of("B B", "B:commit A A A:abort", "A C A:commit", "C:commit")) {
            puzzle.append(part);
            System.out.println("  the consumer delivers the records at " + puzzle.poll() + ", and waits at " + puzzle.position);
        }
    }

    private void append(String part) {
        System.out.println();
        for (var word : part.split(" ")) {
            System.out.printf("  offset %d  %s%n", log.words().size(), word);
            log.append(word);
        }
    }

    private List<Integer> poll() {
        var delivered = new ArrayList<Integer>();
        var stable = log.index().lastStableOffset(log.words().size());
        while (position < stable) {
            fetch(Math.min(position + OFFSETS_PER_FETCH, stable), delivered);
        }
        return delivered;
    }

    /** Does what Kafka's consumer does with a response: it skips a listed producer until it reads its abort marker. */
    private void fetch(long to, List<Integer> delivered) {
        var listed = new ArrayList<>(log.index().aborted(position, to));
        for (; position < to; position++) {
            var word = log.words().get(position);
            var begun = listed.stream()
                .filter(range -> range.producerId() == LogInWords.producerId(word) && range.firstOffset() <= position).toList();
            if (word.endsWith(":abort")) {
                listed.removeAll(begun);
            } else if (begun.isEmpty() && !word.endsWith(":commit")) {
                delivered.add(position);
            }
        }
    }
}
