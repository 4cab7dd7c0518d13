package brokerfromscratch.lab.demo;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Counts words without Kafka, to verify the result of the word count application. A word consists of letters, digits and
 * underscores; {@code The} and {@code the} are the same word.
 */
final class WordCount {
    private static final Pattern WORD = Pattern.compile("\\w+", Pattern.UNICODE_CHARACTER_CLASS);
    private static final Set<String> ENDINGS = Set.of("s", "t", "ll", "re", "ve");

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

    /** Returns false for what the rule splits off "it's" or "don't". That is counted and verified, but looks wrong in a list. */
    static boolean isListed(String word) {
        return !ENDINGS.contains(word);
    }

    /** Returns the most frequent words, at most {@code limit}. Words with the same count are in alphabetical order. */
    List<Map.Entry<String, Integer>> top(int limit) {
        return countByWord.entrySet().stream()
            .filter(entry -> isListed(entry.getKey()))
            .sorted(Map.Entry.<String, Integer>comparingByValue(Comparator.reverseOrder())
                .thenComparing(Map.Entry.comparingByKey()))
            .limit(limit)
            .toList();
    }
}
