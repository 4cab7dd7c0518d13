package brokerfromscratch.book;

import brokerfromscratch.lab.pieces.Piece;
import com.github.difflib.DiffUtils;
import com.github.difflib.patch.DeltaType;
import java.util.List;
import java.util.stream.Stream;

/** Prints an answer to a task of the small broker for a slide, which has room only for the method itself. */
record AnswerListings(Piece task, CodeLines java) {
    String ours() {
        return "<figure class=\"listingblock\">\n<figcaption class=\"title\"><code>%s</code></figcaption>\n%s</figure>"
            .formatted(task.file(), CodeLines.listing(CodeLines.joined(java.coloured(method(task.task().body())))));
    }

    /** Shows a wrong answer as a change to ours. The next key says what is wrong with it. */
    String wrong(WrongAnswer answer) {
        var html = new StringBuilder();
        for (var delta : DiffUtils.diff(code(task.task().body()), code(answer.bodyOf(task.task())), true).getDeltas()) {
            var before = CodeLines.joined(CodeLines.plain(delta.getSource().getLines()));
            var after = CodeLines.joined(CodeLines.plain(delta.getTarget().getLines()));
            html.append(delta.getType() == DeltaType.EQUAL ? before : "<del>" + before + "</del><ins>" + after + "</ins>");
        }
        return "<figure class=\"listingblock piece\">\n%s<figcaption class=\"fragment\">%s</figcaption>\n</figure>"
            .formatted(CodeLines.listing(html.toString()), Html.escaped(answer.text("seen").replace("`", "")));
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
