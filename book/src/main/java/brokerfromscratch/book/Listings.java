package brokerfromscratch.book;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Prepares the listings of a page for the style sheet. */
final class Listings {
    private static final Pattern BLOCK =
        Pattern.compile("(?s)(<code [^>]*data-lang=\"(?:jshell|console)\"[^>]*>)(.*?)(</code>)");
    /** The listings that a phone wraps. It scrolls transcripts, plain text and listings without a language; see book.css. */
    private static final Pattern WRAPPED =
        Pattern.compile("(?s)(<code [^>]*data-lang=\"(?!(?:jshell|console|text)\")[^>]*>)(.*?)(</code>)");
    private static final Pattern TYPED = Pattern.compile("(?m)^(jshell&gt; |   \\.\\.\\.&gt; |\\$ )(.*)$");
    private static final Pattern SPAN = Pattern.compile("</?span[^>]*>");
    private static final Pattern PRE = Pattern.compile("(?s)<pre([^>]*)>(.*?)</pre>");
    private static final Pattern MARKUP = Pattern.compile("<[^>]*>");
    private static final Pattern ENTITY = Pattern.compile("&#?\\w+;");
    /** The width of our sources. A longer line is broken, because no readable font would make it fit. */
    private static final int MOST_COLUMNS = 130;

    private Listings() {}

    /** Notes in each listing how long its lines are, so that the style sheet can choose a font in which they fit. */
    static String withColumns(String html) {
        return PRE.matcher(html).replaceAll(pre -> Matcher.quoteReplacement(
            "<pre%s style=\"--columns:%s\">%s</pre>".formatted(pre.group(1), columns(pre.group(2)), pre.group(2))));
    }

    private static int columns(String html) {
        return ENTITY.matcher(MARKUP.matcher(html).replaceAll("")).replaceAll("x").lines()
            .mapToInt(String::length).filter(length -> length <= MOST_COLUMNS).reduce(1, Math::max);
    }

    /** Marks each line of code with its indentation, so that a line that wraps on a phone continues further to the right. */
    static String withLines(String html) {
        return WRAPPED.matcher(html)
            .replaceAll(code -> Matcher.quoteReplacement(code.group(1) + CodeLines.marked(code.group(2)) + code.group(3)));
    }

    /** Marks the input in transcripts and sessions, so that it looks different from the output. */
    static String withPrompts(String html) {
        return BLOCK.matcher(html).replaceAll(block -> Matcher.quoteReplacement(
            block.group(1) + promptsIn(SPAN.matcher(block.group(2)).replaceAll("")) + block.group(3)));
    }

    private static String promptsIn(String code) {
        return TYPED.matcher(code).replaceAll("<span class=\"prompt\">$1</span><kbd class=\"typed\">$2</kbd>");
    }
}
