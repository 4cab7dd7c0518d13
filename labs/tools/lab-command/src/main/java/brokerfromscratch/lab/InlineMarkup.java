package brokerfromscratch.lab;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Removes the AsciiDoc inside a line, and keeps what the book shows: the words of links, code and emphasis. */
public final class InlineMarkup {
    /** Its groups: literal code such as {@code `+*+`}, other code, the mark of an emphasis, and its words. */
    private static final Pattern CODE_OR_EMPHASIS =
        Pattern.compile("`\\+(.+?)\\+`|`+(.+?)`+|(?<![\\w*])([*_])(\\S(?:.*?\\S)??)\\3(?!\\w)");
    /** The backslash that keeps Asciidoctor from making an arrow or an ellipsis, or from looking up an attribute. */
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?=<[=-]|[=-]>|\\.\\.\\.|\\{[\\w-]+})");

    private InlineMarkup() {}

    public static String removeFrom(String line) {
        return withoutEmphasis(line.replace("{nbsp}", "\u00a0").replaceAll("\\[\\[[\\w-]+]]", "")
            .replaceAll("<<(?:[\\w-]+,)?([^<>]+)>>", "$1").replaceAll("(?:xref:|link:|https?://)[^\\[\\s]+\\[([^]]*)]", "$1")
            .replaceAll("(\\^\\d+)\\^", "$1"));
    }

    private static String withoutEmphasis(String text) {
        return CODE_OR_EMPHASIS.matcher(text).replaceAll(found -> Matcher.quoteReplacement(wordsOf(found)));
    }

    private static String wordsOf(MatchResult found) {
        if (found.group(1) != null) {
            return found.group(1);
        }
        return found.group(2) != null ? ESCAPE.matcher(found.group(2)).replaceAll("") : withoutEmphasis(found.group(4));
    }
}
