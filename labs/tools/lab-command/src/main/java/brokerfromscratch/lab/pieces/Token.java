package brokerfromscratch.lab.pieces;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A word, a literal, a symbol or a whole comment of Java source, with its offset in the file. The JDK exports its parser, which
 * {@link ParsedFile} calls, but no scanner, and a syntax tree has neither comments nor the code around an error.
 */
public record Token(String text, int start) {
    /**
     * Skips blanks and tries words first, because most of any source is one of the two. As for javac, a comment or a text block
     * that isn't closed ends with the file.
     */
    private static final Pattern NEXT = Pattern.compile("\\G\\s*+(\\p{javaJavaIdentifierPart}+|//.*"
        + "|(?s:/\\*.*?(?:\\*/|\\z)|\"\"\"(?:[^\"\\\\]++|\\\\.?|\"(?!\"\"))*+(?:\"\"\"|\\z))"
        + "|(?<!\\\\)\"(?:[^\"\\\\\n]++|\\\\.)*+\"|'\\\\?.'|[<>=!]=|\\S)");

    /** Splits a text, which doesn't have to be valid Java. */
    public static List<Token> allIn(String text) {
        return NEXT.matcher(text).results().map(found -> new Token(found.group(1), found.start(1))).toList();
    }

    /** Returns the texts of the tokens that aren't comments. They are the same for any formatting. */
    public static List<String> wordsOf(List<Token> tokens) {
        return tokens.stream().filter(token -> !token.isComment()).map(Token::text).toList();
    }

    public int end() {
        return start + text.length();
    }

    /** Returns true for Javadoc, whether in HTML or in Markdown. */
    public boolean isDocComment() {
        return text.startsWith("///") || text.startsWith("/**");
    }

    public boolean isComment() {
        return text.startsWith("//") || text.startsWith("/*");
    }
}
