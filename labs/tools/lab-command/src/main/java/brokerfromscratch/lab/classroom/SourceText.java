package brokerfromscratch.lab.classroom;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Reads a source word by word. Unlike a parser, this also works for one that does not compile, and for a hint. */
final class SourceText {
    private static final Pattern TOKEN = Pattern.compile("//[^\\n]*|(?<!\\S)#[^\\n]*|/\\*.*?(\\*/|\\z)|\"\"\".*?(\"\"\"|\\z)"
        + "|\"([^\"\\\\\\n]++|\\\\.)*+\"?|'(\\\\.|[^\\\\])'|[\\p{L}\\p{N}_$]+|\\S", Pattern.DOTALL);
    private static final Pattern COMMENT = Pattern.compile("//|/\\*|#");
    private static final Set<String> DECLARATIONS = Set.of("class", "interface", "enum", "record");

    private SourceText() {}

    /** Returns words, literals and signs, without the comments of Java and YAML. */
    static List<String> tokens(String text) {
        return TOKEN.matcher(text).results().map(MatchResult::group).filter(token -> !COMMENT.matcher(token).lookingAt())
            .toList();
    }

    /** Returns the names of the classes that are not inside another one. A public one comes first. */
    static List<String> classes(String text) {
        var tokens = tokens(text);
        var names = new ArrayList<String>();
        var depth = 0;
        var isPublic = false;
        for (int i = 0; i + 1 < tokens.size(); i++) {
            var token = tokens.get(i);
            if (token.equals("{")) {
                depth++;
            } else if (token.equals("}")) {
                depth--;
            }
            isPublic = depth == 0 && (isPublic || token.equals("public"));
            if (depth == 0 && DECLARATIONS.contains(token) && tokens.get(i + 1).matches("[\\p{L}_$][\\p{L}\\p{N}_$]{0,99}")
                    && !(i > 0 && tokens.get(i - 1).equals("."))) {
                names.add(isPublic ? 0 : names.size(), tokens.get(i + 1));
            }
        }
        return names;
    }
}
