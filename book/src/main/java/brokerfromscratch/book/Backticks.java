package brokerfromscratch.book;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds code spans that Asciidoctor has not recognized. It prints their backticks without a warning. */
final class Backticks {
    private static final Pattern VERBATIM = Pattern.compile("(?s)<(pre|code|script|style|svg|textarea)\\b.*?</\\1>|<[^>]*>");
    private static final Pattern SHOWN = Pattern.compile("[\\w.]*`[\\w.]*");

    private Backticks() {}

    /** Returns each backtick outside of listings, with the word that it touches. */
    static List<String> in(String html) {
        return SHOWN.matcher(VERBATIM.matcher(html).replaceAll(" ")).results().map(MatchResult::group).toList();
    }

    /** Returns texts by which to find its line, the most likely one first. */
    static List<String> inTheSource(String shown) {
        return List.of(shown + "`'", shown);
    }
}
