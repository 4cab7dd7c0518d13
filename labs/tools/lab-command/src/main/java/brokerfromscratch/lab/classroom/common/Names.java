package brokerfromscratch.lab.classroom.common;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns names into keys, which are equal if two spellings mean the same person. */
public final class Names {
    private static final String SEPARATOR = "(?i)[&/;|]| (and|und|et) ";
    private static final String PLUS = "\\+";
    private static final String ADDRESS = "[\\w.+-]+@[\\w.-]+";
    /** Matches "son of" and "daughter of" as whole words, in English (s/o, d/o) and in Malay (a/l, a/p). */
    private static final Pattern CHILD_OF = Pattern.compile(
        "(?i)(?<![\\p{L}\\p{M}\\p{N}'\u2019])([sd]\\h*/\\h*o|a\\h*/\\h*[lp])(?![\\p{L}\\p{M}\\p{N}'\u2019])");
    /** Stands in for a slash that separates nothing. No name has it, because control characters are removed on reading. */
    private static final char KEPT_SLASH = '\0';

    /** Finds the plain letters in Unicode's name of a letter, as in LATIN SMALL LETTER O WITH STROKE. */
    private static final Pattern LATIN =
        Pattern.compile("LATIN SMALL (?:LETTER|LIGATURE) (?:DOTLESS |OPEN )?([A-Z]{1,2})(?: WITH .+)?");
    /** Thorn, eth, eng and schwa, whose names don't show that; and two apostrophes that Unicode counts as letters. */
    private static final Map<Character, String> OTHER_LETTERS =
        Map.of('\u00fe', "th", '\u00f0', "d", '\u014b', "n", '\u0259', "e", '\u02bb', "", '\u02bc', "");

    private Names() {}

    /** Ignores case, blanks and signs. {@code Last, First} is the same as {@code First Last}. */
    public static String exact(String name) {
        return String.join("", words(name));
    }

    /** Also ignores accents. */
    public static String plain(String name) {
        return Normalizer.normalize(exact(name), Normalizer.Form.NFD).replaceAll("\\p{M}", "").replace("\u00df", "ss");
    }

    /** Also replaces the letters that have no accent to remove, such as an o with a stroke, as an English keyboard does. */
    public static String bare(String name) {
        return plain(name).codePoints().mapToObj(Names::bare).collect(Collectors.joining());
    }

    private static String bare(int letter) {
        var text = Character.toString(letter);
        if (letter <= 'z') {
            return text;
        }
        var latin = LATIN.matcher(String.valueOf(Character.getName(letter)));
        return latin.matches() ? latin.group(1).toLowerCase(Locale.ROOT) : OTHER_LETTERS.getOrDefault(text.charAt(0), text);
    }

    /** Returns the plain keys with the last name first, as Canvas writes it, wherever the last name begins. */
    public static List<String> turned(String name) {
        return exactlyTurned(name).stream().map(Names::plain).toList();
    }

    /** Returns true if both have the same letters and accents. The last name may come first. */
    public static boolean isSpelledAs(String name, String other) {
        return exact(name).equals(exact(other)) || exactlyTurned(name).contains(exact(other));
    }

    private static List<String> exactlyTurned(String name) {
        var words = new ArrayList<>(words(name));
        var keys = new ArrayList<String>();
        for (int i = 1; i < words.size(); i++) {
            Collections.rotate(words, 1);
            keys.add(String.join("", words));
        }
        return keys;
    }

    /** Returns true if {@code sender} is this name as a platform writes it. */
    public static boolean isSame(String name, String sender) {
        return plain(name).equals(plain(sender)) || turned(name).contains(plain(sender));
    }

    /**
     * Returns the names in a text such as {@code A & B}. A comma can also follow a last name, so it separates two people only if
     * one of them is known. The slash in {@code s/o} does so only if both are known.
     */
    public static List<String> in(String text, Predicate<String> isKnown) {
        if (isKnown.test(text)) {
            return List.of(text);
        }
        var names = separated(text).flatMap(
            name -> !isKnown.test(name) && pieces(name).allMatch(isKnown) ? pieces(name) : Stream.of(name));
        return names.flatMap(part -> splitAtCommas(part, isKnown)).toList();
    }

    /** Returns the names in a text as far as its signs show them. */
    private static Stream<String> separated(String text) {
        var marked = CHILD_OF.matcher(text).replaceAll(found -> found.group().replace('/', KEPT_SLASH));
        return parts(marked, SEPARATOR).map(part -> part.replace(KEPT_SLASH, '/'))
            .flatMap(part -> part.matches(ADDRESS) ? Stream.of(part) : parts(part, PLUS));
    }

    /** Returns what stands before and after the slashes of a name. */
    private static Stream<String> pieces(String name) {
        return parts(name, "/");
    }

    /** Splits only if that finds somebody, because one name can have a comma, too. */
    private static Stream<String> splitAtCommas(String text, Predicate<String> isKnown) {
        return !isKnown.test(text) && parts(text, ",").anyMatch(isKnown) ? parts(text, ",") : Stream.of(text);
    }

    private static Stream<String> parts(String text, String separator) {
        return Stream.of(text.split(separator)).map(String::strip).filter(part -> !plain(part).isEmpty());
    }

    public static List<String> plainWords(String name) {
        return words(name).stream().map(Names::plain).toList();
    }

    private static List<String> words(String name) {
        return List.of(Normalizer.normalize(name, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT)
            .replaceFirst("^([^,]*),([^,]*)$", "$2 $1").replaceAll("[^\\p{L}\\p{M}\\p{N}]+", " ").strip().split(" "));
    }
}
