package brokerfromscratch.lab.demo;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Counts words without Kafka, to verify the result of the word count application. A word consists of letters, digits and
 * underscores; {@code The} and {@code the} are the same word.
 */
final class WordCount {
    private static final Pattern WORD = Pattern.compile("\\w+", Pattern.UNICODE_CHARACTER_CLASS);

    private final Map<String, Integer> countByWord = new TreeMap<>();
    private int total;

    void add(String line) {
        var words = WORD.matcher(line.toLowerCase(Locale.ROOT));
        while (words.find()) {
            countByWord.merge(words.group(), 1, Integer::sum);
            total++;
        }
    }

    /** The number of occurrences of each word. */
    Map<String, Integer> countByWord() {
        return countByWord;
    }

    /** The number of occurrences of all words. */
    int total() {
        return total;
    }

    /** Returns the most frequent words, at most {@code limit}. Words with the same count are in alphabetical order. */
    List<Map.Entry<String, Integer>> top(int limit) {
        return countByWord.entrySet().stream()
            .sorted(Map.Entry.<String, Integer>comparingByValue(Comparator.reverseOrder())
                .thenComparing(Map.Entry.comparingByKey()))
            .limit(limit)
            .toList();
    }
}
