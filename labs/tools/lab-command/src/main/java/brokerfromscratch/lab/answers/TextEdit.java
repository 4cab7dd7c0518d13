package brokerfromscratch.lab.answers;

import brokerfromscratch.lab.answers.Part.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Some text of the reader's that replaces a range of one of our files. The range is empty for an insertion. */
record TextEdit(String path, int start, int end, String text) {
    static TextEdit ofAnswer(String path, Part theirs, Part ours) {
        return new TextEdit(path, ours.start(), ours.end(), onNewLine(theirs.text()));
    }

    static TextEdit of(Addition addition, List<TextEdit> earlier) {
        var offset = addition.offset();
        var isFirst = earlier.stream().noneMatch(edit -> edit.path.equals(addition.path()) && edit.start == offset
            && edit.text.startsWith(";"));
        var separator = isFirst && addition.parent().needsSemicolon() ? ";" : "";
        return new TextEdit(addition.path(), offset, offset, separator + onNewLine(addition.part().text()));
    }

    /** Puts a comment where it was: at the end of a line, after the last child, or else above our part. */
    static TextEdit ofComment(String path, Token comment, Part theirs, Part ours) {
        var withBlanks = theirs.source().substring(theirs.blanksBefore(comment), comment.end());
        var isInside = comment.start() > theirs.firstCode().start();
        if (comment.end() == theirs.end() && !theirs.is(Kind.FILE)) {
            return new TextEdit(path, ours.end(), ours.end(), withBlanks);
        } else if (isInside && (theirs.is(Kind.BLOCK) || comment.start() >= theirs.endOfChildren())) {
            return new TextEdit(path, ours.endOfChildren(), ours.endOfChildren(), onNewLine(withBlanks));
        }
        var start = ours.tokens().get(0).start();
        var indent = ours.source().substring(ours.start(), start).replaceFirst("(?s).*\n", "");
        return new TextEdit(path, start, start, comment.text() + "\n" + indent);
    }

    /** Our text before the edit may end with a line comment. */
    private static String onNewLine(String text) {
        return text.matches("(?s)[ \t]*\n.*") ? text : "\n    " + text.stripLeading();
    }

    /** Edits one of our files, and adds the imports of the reader's file that the new text may need. */
    static String apply(String ours, Part theirs, List<TextEdit> edits) {
        var text = new StringBuilder();
        var done = 0;
        for (var edit : edits.stream().sorted(Comparator.comparing(TextEdit::start).thenComparing(TextEdit::end)).toList()) {
            text.append(ours, done, Math.max(done, edit.start)).append(edit.text);
            done = Math.max(done, edit.end);
            if (edit.text.startsWith("\n") && !ours.startsWith("\n", done)) {
                text.append('\n');                  // or a line comment at the end of the edit would swallow our code
            }
        }
        var result = text.append(ours.substring(done)).toString();
        var words = edits.stream().flatMap(edit -> Token.allIn(edit.text).stream()).map(Token::text).collect(Collectors.toSet());
        return edits.isEmpty() ? result : withImports(result, importsFor(words, theirs));
    }

    private static List<String> importsFor(Set<String> words, Part file) {
        return file.imports().stream().filter(line -> line.endsWith("*;") || words.contains(line.replaceAll(".*\\.|;", "")))
            .toList();
    }

    private static String withImports(String text, List<String> imports) {
        var lines = new ArrayList<>(text.lines().toList());
        for (var line : imports.stream().filter(each -> !lines.contains(each)).distinct().toList()) {
            var others = lines.stream().filter(each -> each.startsWith("import ")).toList();
            if (others.isEmpty()) {
                var packageLine = lines.stream().filter(each -> each.startsWith("package ")).findFirst().orElseThrow();
                lines.addAll(lines.indexOf(packageLine) + 1, List.of("", line));
            } else {
                lines.add(lines.indexOf(others.get(0)) + (int) others.stream().filter(each -> each.compareTo(line) < 0).count(),
                    line);
            }
        }
        return String.join("\n", lines) + "\n";
    }
}
