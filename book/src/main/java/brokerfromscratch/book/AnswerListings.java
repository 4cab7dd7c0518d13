package brokerfromscratch.book;

import brokerfromscratch.lab.pieces.Piece;
import com.github.difflib.DiffUtils;
import java.util.List;
import java.util.stream.Stream;

/** Prints an answer to a task of the small broker for a slide, which has room only for the method itself. */
record AnswerListings(Piece task, CodeLines java) {
    String ours() {
        return "<figure class=\"listingblock\">\n<figcaption class=\"title\"><code>%s</code></figcaption>\n%s</figure>"
            .formatted(task.file(), CodeLines.listing(CodeLines.joined(java.coloured(method(task.task().body())))));
    }

    /**
     * Shows a wrong answer, from its first to its last wrong line, and below that the right lines. It's no ordinary diff, because
     * that would make the wrong code look like the improvement.
     */
    String wrong(WrongAnswer answer) {
        var right = code(task.task().body());
        var wrong = code(answer.bodyOf(task.task()));
        var changes = DiffUtils.diff(right, wrong).getDeltas();
        var start = changes.get(0).getSource().getPosition();
        var last = changes.get(changes.size() - 1).getSource();
        var after = right.subList(last.getPosition() + last.size(), right.size());
        var html = lines(right.subList(0, start))
            + marked("wrong", wrong.subList(start, wrong.size() - after.size()))
            + marked("right", right.subList(start, right.size() - after.size())) + lines(after);
        return "<figure class=\"listingblock piece compared\">\n%s</figure>".formatted(CodeLines.listing(html));
    }

    /** The style sheet prints the verdict in the margin. */
    private static String marked(String verdict, List<String> code) {
        return "<span class=\"%s\">%s</span>".formatted(verdict, lines(code.isEmpty() ? List.of("    (nothing here)") : code));
    }

    private static String lines(List<String> code) {
        return CodeLines.joined(CodeLines.plain(code));
    }

    /** Leaves out the comments, which would answer the question to the room. */
    private List<String> code(List<String> body) {
        return method(body).stream().filter(line -> !line.matches("\\s*(//.*)?")).toList();
    }

    private List<String> method(List<String> body) {
        var lines = Stream.of(task.task().signature(), body, List.of("    }")).flatMap(List::stream).toList();
        return String.join("\n", lines).stripIndent().lines().toList();
    }
}
