package brokerfromscratch.lab.main;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the name that a word is a likely typo of. Picocli's own suggestion is the closest name, however far off that is. */
final class Spelling {
    private static final int SHORTEST_PREFIX = 3;

    private Spelling() {}

    /** Returns the name that is one slip away from the word, or else the only one that begins with it. */
    static Optional<String> meant(String typed, Collection<String> names) {
        var word = letters(typed);
        if (word.length() < SHORTEST_PREFIX) {
            return Optional.empty();
        }
        return Stream.<Predicate<String>>of(word::equals, name -> isOneSlipApart(word, name), name -> name.startsWith(word))
            .map(fits -> names.stream().filter(name -> fits.test(letters(name))).toList())
            .filter(found -> found.size() == 1).map(found -> found.get(0)).findFirst();
    }

    private static String letters(String word) {
        return word.toLowerCase(Locale.ROOT).replace("-", "");
    }

    /** A slip adds, drops or changes one letter, or swaps two neighbours. */
    private static boolean isOneSlipApart(String one, String other) {
        if (one.isEmpty() || other.isEmpty()) {
            return one.length() + other.length() == 1;
        }
        var restOfOne = one.substring(1);
        var restOfOther = other.substring(1);
        if (one.charAt(0) == other.charAt(0)) {
            return isOneSlipApart(restOfOne, restOfOther);
        }
        var isSwapped = one.length() > 1 && other.equals("" + one.charAt(1) + one.charAt(0) + one.substring(2));
        return isSwapped || restOfOne.equals(other) || one.equals(restOfOther) || restOfOne.equals(restOfOther);
    }
}
