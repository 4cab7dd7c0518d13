package brokerfromscratch.book;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Lets a deck show its chapter's diagram {@code [plantuml,target=NAME]} with the line {@code diagram::NAME[]}. */
final class ChapterDiagrams {
    private static final Pattern LINE = Pattern.compile("(?m)^diagram::([\\w-]+)\\[]$");

    private ChapterDiagrams() {}

    /** Writes the diagrams into {@code work}, and returns the deck with an include for each. Its lines keep their numbers. */
    static String includedIn(String deck, String chapter, Path work) throws IOException {
        var text = deck;
        for (var name : LINE.matcher(deck).results().map(line -> line.group(1)).toList()) {
            var diagram = Pattern.compile("(?ms)^\\[plantuml,target=" + name + ",.*?^\\.{4}$.*?^\\.{4}$").matcher(chapter);
            if (!diagram.find()) {
                throw new IllegalArgumentException("its chapter has no diagram with `target=" + name + "`");
            }
            var file = Files.createDirectories(work).resolve(name + ".adoc");
            text = Sources.withInclude(text, LINE, Files.writeString(file, diagram.group() + "\n"));
        }
        return text;
    }
}
