package brokerfromscratch.lab.answers;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A word, a literal, a symbol or a whole comment, with its offset in the file. */
record Token(String text, int start) {
    private static final Pattern ANY = Pattern.compile("//.*|(?s:/\\*.*?\\*/|\"\"\".*?(?<!\\\\)\"\"\")"
        + "|\"(?:[^\"\\\\\n]++|\\\\.)*+\"|'\\\\?.'|\\p{javaJavaIdentifierPart}+|\\S");

    /** Splits a text, which doesn't have to be valid Java. */
    static List<Token> allIn(String text) {
        return ANY.matcher(text).results().map(found -> new Token(found.group(), found.start())).toList();
    }

    /** Joins tokens without blanks and comments, so that the result is the same for any formatting. */
    static String codeOf(List<Token> tokens) {
        return tokens.stream().filter(token -> !token.isComment()).map(Token::text).collect(Collectors.joining());
    }

    /** Removes what a formatter may change when it wraps a comment. */
    static String withoutLayout(String comment) {
        return comment.replaceAll("[\\s/*]|<p>", "");
    }

    int end() {
        return start + text.length();
    }

    boolean isComment() {
        return text.startsWith("//") || text.startsWith("/*");
    }
}
