package brokerfromscratch.lab.slips;

import java.util.List;
import java.util.regex.Pattern;

/** The text of a Java file, with a name such as {@code Main.java}. */
record Source(String name, String text) {
    private static final Pattern IGNORED_OR_TOKEN = Pattern.compile("//.*|(?s:/\\*.*?\\*/)|\\b(?:import|package)\\s[^;\n]*;?"
        + "|((?s:\"\"\".*?\"\"\")|\"(?:[^\"\\\\\n]++|\\\\.)*+\"|'\\\\?.'|\\p{javaJavaIdentifierPart}+|[<>=!]=|\\S)");

    /** Returns the tokens, without comments, imports and the package. The text doesn't have to be valid Java. */
    List<Token> tokens() {
        return IGNORED_OR_TOKEN.matcher(text).results().filter(found -> found.group(1) != null)
            .map(found -> at(found.start()).as(found.group())).toList();
    }

    Token at(int offset) {
        return new Token("", Token.NOT_LOCAL, this, offset);
    }
}
