package brokerfromscratch.lab.slips;

import java.util.ArrayList;
import java.util.List;

/** The text of a Java file, with a name such as {@code Main.java}. */
record Source(String name, String text) {
    /** Returns the tokens, without comments, imports and the package. The text doesn't have to be valid Java. */
    List<Token> tokens() {
        var tokens = new ArrayList<Token>();
        var skippedUpTo = 0;
        for (var found : brokerfromscratch.lab.pieces.Token.allIn(text)) {
            if (List.of("import", "package").contains(found.text())) {
                skippedUpTo = found.start() + text.substring(found.start()).split("[;\n]", 2)[0].length() + 1;
            } else if (!found.isComment() && found.start() >= skippedUpTo) {
                tokens.add(at(found.start()).as(found.text()));
            }
        }
        return tokens;
    }

    Token at(int offset) {
        return new Token("", Token.NOT_LOCAL, this, offset);
    }
}
