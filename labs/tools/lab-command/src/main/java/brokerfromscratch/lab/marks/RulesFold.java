package brokerfromscratch.lab.marks;

import java.util.regex.Pattern;

/** Recognises the fold in which a step keeps its worked answer and its rules, so that the reader can try first. */
public final class RulesFold {
    private static final Pattern FOLD = Pattern.compile("(?ms)^\\[%collapsible\\.rules]$.*?^====$.*?^====$");

    private RulesFold() {}

    public static boolean isIn(String asciidoc) {
        return FOLD.matcher(asciidoc).find();
    }

    public static String removedFrom(String asciidoc) {
        return FOLD.matcher(asciidoc).replaceAll("");
    }
}
