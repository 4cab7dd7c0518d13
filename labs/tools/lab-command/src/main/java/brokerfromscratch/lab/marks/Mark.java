package brokerfromscratch.lab.marks;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A line of a source that begins or ends a marked region.
 *
 * @param line from 1
 * @param name {@code step3}, or the name of a tag for the book
 * @param todo the text in the starter instead of the statements; null in all other marks
 */
public record Mark(int line, Kind kind, String name, String todo) {

    /** What a mark begins or ends. */
    public enum Kind {
        LESSON("// lesson::(?<name>[\\w-]+)\\[todo=\"(?<todo>[^\"]+)\"\\]"),
        MEMBERS("// lesson-member::(?<name>[\\w-]+)\\[\\]"),
        END("// end::(?<name>[\\w-]+)"),
        BOOK("// tag::(?<name>[\\w-]+)\\[\\]"),
        BOOK_END("// end::(?<name>[\\w-]+)\\[\\]");

        private final Pattern form;

        Kind(String form) {
            this.form = Pattern.compile(form);
        }
    }

    /** Returns the mark in this line, if it is one. In YAML, marks begin with {@code #} instead of {@code //}. */
    public static Optional<Mark> in(String text, int line) {
        var comment = text.strip().replaceFirst("^# ", "// ");
        for (var kind : Kind.values()) {
            var matcher = kind.form.matcher(comment);
            if (matcher.matches()) {
                var todo = kind == Kind.LESSON ? matcher.group("todo") : null;
                return Optional.of(new Mark(line, kind, matcher.group("name"), todo));
            }
        }
        return Optional.empty();
    }

    public boolean opensRegion() {
        return kind == Kind.LESSON || kind == Kind.MEMBERS;
    }
}
