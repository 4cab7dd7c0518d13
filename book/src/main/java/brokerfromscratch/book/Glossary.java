package brokerfromscratch.book;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The words of {@code glossary.adoc}. A chapter links the first use of a word, {@code xref:../glossary.adoc#turn[turn]}; on paper
 * this is also an entry of the index.
 *
 * @param terms by anchor, in the order of the page
 */
record Glossary(Map<String, Term> terms) {
    static final Path PAGE = Path.of("book", "glossary.adoc");

    private static final Pattern TERM =
        Pattern.compile("(?m)^\\[\\[([a-z0-9-]+)]]\\(\\(([^)]+)\\)\\)::.*?((?: \\d\\d,?)*)$");
    private static final Pattern LINK = Pattern.compile("(?s)<a href=\"\\.\\./glossary\\.html#[^\"]*\">(.*?)</a>");

    /** @param chapters the numbers of those that explain the word */
    record Term(String name, List<String> chapters) {}

    static Glossary read(Path root) throws IOException {
        return of(Files.readString(root.resolve(PAGE)).replace("\r\n", "\n"));
    }

    static Glossary of(String page) {
        var terms = new LinkedHashMap<String, Term>();
        TERM.matcher(page).results().forEach(term -> terms.put(term.group(1),
            new Term(term.group(2), term.group(3).isEmpty() ? List.of() : List.of(term.group(3).strip().split(", ")))));
        return new Glossary(terms);
    }

    /**
     * Returns the glossary's page with only the terms that a text links or mentions. Our own terms are ordinary words, such as
     * "turn", so they need a link. Links between terms become text, because their target may be gone.
     */
    static String onlyUsedIn(String text, String page) {
        return TERM.matcher(page).replaceAll(term -> {
            var mention = Pattern.compile("(?i)\\b" + Pattern.quote(term.group(2)) + "(e?s)?\\b");
            var isUsed = text.contains("glossary.adoc#" + term.group(1) + "[")
                || !term.group().toLowerCase(Locale.ROOT).contains("our term") && mention.matcher(text).find();
            return isUsed ? "$0" : "";
        }).replaceAll("<<[\\w-]+,([^>]+)>>", "$1");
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
