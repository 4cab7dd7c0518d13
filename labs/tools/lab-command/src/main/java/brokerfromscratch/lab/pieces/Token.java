package brokerfromscratch.lab.pieces;

import java.util.List;
import java.util.regex.Pattern;

/** A word, a literal, a symbol or a whole comment of Java source, with its offset in the file. */
public record Token(String text, int start) {
    private static final Pattern ANY = Pattern.compile("//.*|(?s:/\\*.*?\\*/|\"\"\".*?(?<!\\\\)\"\"\")"
        + "|\"(?:[^\"\\\\\n]++|\\\\.)*+\"|'\\\\?.'|\\p{javaJavaIdentifierPart}+|[<>=!]=|\\S");

    /** Splits a text, which doesn't have to be valid Java. */
    public static List<Token> allIn(String text) {
        return ANY.matcher(text).results().map(found -> new Token(found.group(), found.start())).toList();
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
