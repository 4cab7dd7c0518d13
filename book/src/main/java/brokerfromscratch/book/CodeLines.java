package brokerfromscratch.book;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.owasp.encoder.Encode;

/**
 * Converts code to HTML line by line, so that a line can have a sign, an anchor, and a hanging indent on a phone.
 *
 * @param highlighter returns a complete listing for some code
 */
record CodeLines(UnaryOperator<String> highlighter) {
    private static final Pattern TOKEN = Pattern.compile("(<span class=\"\\w+\">)([^<]*)</span>");
    private static final Pattern INDENTATION = Pattern.compile("^((?:<[^>]*>)*)( +)");

    /** Returns the lines with syntax colours. Each one is complete HTML, even inside a comment of several lines. */
    List<String> coloured(List<String> code) {
        // Asciidoctor drops blank lines at both ends of a listing, so the code stands between two lines that YAML ignores, too.
        var listing = highlighter.apply("#\n" + String.join("\n", code) + "\n#");
        return withTokensSplit(listing.substring(listing.indexOf("<code")))
            .replaceAll("<span class=\"[no]\">([^<]*)</span>", "$1")         // names and operators have no colour
            .lines().skip(1).limit(code.size()).toList();
    }

    /** Divides each token of several lines into one token per line. */
    private static String withTokensSplit(String html) {
        return TOKEN.matcher(html)
            .replaceAll(token -> Matcher.quoteReplacement(token.group().replace("\n", "</span>\n" + token.group(1))));
    }

    /** Marks the lines of code that is already coloured, without changing its text. */
    static String marked(String html) {
        return Stream.of(withTokensSplit(html).split("(?<=\n)")).map(CodeLines::line).collect(Collectors.joining());
    }

    static List<String> plain(List<String> code) {
        return code.stream().map(Encode::forHtml).toList();
    }

    /** Joins lines that are already HTML. */
    static String joined(List<String> lines) {
        return lines.stream().map(html -> line(html + "\n")).collect(Collectors.joining());
    }

    /** The indentation gets its own element, or a browser would break the line there if its first word is long. */
    private static String line(String html) {
        return "<span class=\"line\" style=\"--indent:" + indentOf(html) + "\">"
            + INDENTATION.matcher(html).replaceFirst("$1<span class=\"indent\">$2</span>") + "</span>";
    }

    static String listing(String joinedLines) {
        return "<div class=\"content\"><pre class=\"rouge highlight\"><code>" + joinedLines + "</code></pre></div>\n";
    }

    /** Returns the lines at the top of a file, below a label that folds them. */
    static String header(String label, List<String> code, boolean isOpen) {
        return code.isEmpty() ? "" : "<div class=\"imports\"><details%s><summary>%s</summary>\n%s</details></div>\n"
            .formatted(isOpen ? " open" : "", label, listing(joined(plain(code))));
    }

    private static int indentOf(String html) {
        var text = html.replaceAll("<[^>]*>|\n", "");
        return text.length() - text.stripLeading().length();
    }
}
