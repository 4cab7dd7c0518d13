package minibroker.isolation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A log as a line of words, one for each offset: {@code "A B - A:abort B:commit"}. A letter is a record in a transaction of this
 * producer, and a dash is a record without a transaction.
 */
final class LogInWords {
    private static final long ID_OF_A = 1_000;

    private final TransactionIndex index = new TransactionIndex();
    private final List<String> words = new ArrayList<>();

    /** Returns the id of the producer with which the word begins. */
    static long producerId(String word) {
        return ID_OF_A + word.charAt(0) - 'A';
    }

    /** Returns transactions as {@code "A 0..3"}, sorted by their first offsets. */
    static List<String> text(List<TransactionRange> ranges) {
        return ranges.stream().sorted(Comparator.comparingLong(TransactionRange::firstOffset)).map(range -> "%c %d..%d"
            .formatted((char) ('A' + range.producerId() - ID_OF_A), range.firstOffset(), range.markerOffset())).toList();
    }

    /** Appends the words, and calls the index as the log of a broker does. */
    void append(String line) {
        for (var word : line.split(" ")) {
            if (word.contains(":")) {
                index.ended(producerId(word), words.size(), word.endsWith("commit"));
            } else if (!word.equals("-")) {
                index.appended(producerId(word), words.size());
            }
            words.add(word);
        }
    }

    TransactionIndex index() {
        return index;
    }

    List<String> words() {
        return words;
    }

    @Override
    public String toString() {
        return words.toString();
    }
}
