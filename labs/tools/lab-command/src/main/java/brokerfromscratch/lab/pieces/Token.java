package brokerfromscratch.lab.pieces;

import java.util.List;
import java.util.regex.Pattern;

/** A word, a literal, a symbol or a whole comment of Java source, with its offset in the file. */
public record Token(String text, int start) {
    /** Skips blanks and tries words first, because most of any source is one of the two. */
    private static final Pattern NEXT = Pattern.compile("\\G\\s*+(\\p{javaJavaIdentifierPart}+|//.*"
        + "|(?s:/\\*.*?\\*/|\"\"\".*?(?<!\\\\)\"\"\")|\"(?:[^\"\\\\\n]++|\\\\.)*+\"|'\\\\?.'|[<>=!]=|\\S)");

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

    public boolean isComment() {
        return text.startsWith("//") || text.startsWith("/*");
    }
}
