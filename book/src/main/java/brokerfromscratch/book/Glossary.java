package brokerfromscratch.book;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The words of {@code glossary.adoc}. A chapter links the first use of a word, {@code xref:../glossary.adoc#turn[turn]}; on paper
 * this is also an entry of the index. An entry ends with links to the chapters that explain it, whose texts are their numbers.
 *
 * @param terms by anchor, in the order of the page
 */
record Glossary(Map<String, Term> terms) {
    static final Path PAGE = Path.of("book", "glossary.adoc");

    private static final Pattern TERM =
        Pattern.compile("(?m)^\\[\\[([a-z0-9-]+)]]\\(\\(([^)]+)\\)\\)::.*?((?: xref:chapters/\\S+\\[\\d\\d],?)*)$");
    private static final Pattern CHAPTER = Pattern.compile("\\[(\\d\\d)]");
    private static final Pattern LINK = Pattern.compile("(?s)<a href=\"\\.\\./glossary\\.html#[^\"]*\">(.*?)</a>");
    private static final String NUMBERS = "the chapters that explain them.";
    private static final String NUMBERS_OF_THIN = "the chapters that explain or use them.";

    /** @param chapters the numbers of those that explain the word */
    record Term(String name, List<String> chapters) {}

    static Glossary read(Path root) throws IOException {
        return of(Files.readString(root.resolve(PAGE)).replace("\r\n", "\n"));
    }

    static Glossary of(String page) {
        var terms = new LinkedHashMap<String, Term>();
        TERM.matcher(page).results().forEach(term -> terms.put(term.group(1), new Term(term.group(2), chaptersOf(term))));
        return new Glossary(terms);
    }

    private static List<String> chaptersOf(MatchResult term) {
        return CHAPTER.matcher(term.group(3)).results().map(link -> link.group(1)).toList();
    }

    /**
     * Returns the glossary's page with only the terms that the thin volume links or mentions. Our own terms are ordinary words,
     * such as "turn", so they need a link. Links between terms become text, because their target may be gone.
     *
     * @param texts of the volume's pages, by file name
     */
    static String onlyUsedIn(SortedMap<String, String> texts, String page) {
        var inLowerCase = new HashMap<String, String>();
        texts.forEach((name, text) -> inLowerCase.put(name, text.toLowerCase(Locale.ROOT)));
        return TERM.matcher(page.replace(NUMBERS, NUMBERS_OF_THIN)).replaceAll(term -> {
            var isOurs = term.group().toLowerCase(Locale.ROOT).contains("our term");
            var users = Stream.concat(
                texts.keySet().stream().filter(name -> texts.get(name).contains("glossary.adoc#" + term.group(1) + "[")),
                texts.keySet().stream().filter(name -> !isOurs && mentions(inLowerCase.get(name), term.group(2)))).toList();
            return users.isEmpty() ? "" : Matcher.quoteReplacement(withChapters(term, users, texts.keySet()));
        }).replaceAll("<<[\\w-]+,([^>]+)>>", "$1");
    }

    /** Searches from the term's first occurrence, because a pattern is slow to find out that there is none. */
    private static boolean mentions(String lowerCaseText, String term) {
        var word = term.toLowerCase(Locale.ROOT);
        var first = lowerCaseText.indexOf(word);
        return first >= 0 && Pattern.compile("\\b" + Pattern.quote(word) + "(e?s)?\\b").matcher(lowerCaseText).find(first);
    }

    /**
     * Links the chapters in this volume that explain the term, and then lists those in the other volume. If this volume has
     * none, it links the first chapter that uses the term instead.
     */
    private static String withChapters(MatchResult term, List<String> users, Set<String> pages) {
        var chapters = chaptersOf(term);
        var explaining = chapters.stream().flatMap(number -> fileOf(number, pages)).toList();
        var firstUser = users.stream().filter(name -> name.matches("\\d\\d-.*")).limit(1);
        var here = (explaining.isEmpty() && !chapters.isEmpty() ? firstUser : explaining.stream())
            .map(name -> "xref:chapters/%s[%s]".formatted(name, name.substring(0, 2))).toList();
        var other = chapters.stream().filter(number -> fileOf(number, pages).findAny().isEmpty()).toList();
        return term.group().substring(0, term.start(3) - term.start()) + (here.isEmpty() ? "" : " " + String.join(", ", here))
            + (other.isEmpty() ? "" : " (vol.{nbsp}2: " + String.join(", ", other) + ")");
    }

    private static Stream<String> fileOf(String chapter, Set<String> pages) {
        return pages.stream().filter(name -> name.startsWith(chapter + "-"));
    }

    /** Removes the links to the glossary, because slides include parts of a chapter, but have no glossary. */
    static String withoutLinks(String html) {
        return LINK.matcher(html).replaceAll("$1");
    }

    /** Returns an index entry for the term, or nothing if there is no such term. */
    String indexEntry(String anchor) {
        var term = terms.get(anchor);
        return term == null ? "" : "indexterm:[" + term.name() + "]";
    }
}
