package ownbroker.checks.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** What has happened in a test so far. Its lines are formatted only after a failure, so their arguments must not change. */
final class Story {
    private static final int FIRST_LINES = 4;
    private static final int LAST_LINES = 36;

    private record Line(String format, Object[] arguments) {}

    private final List<Line> lines = new ArrayList<>();

    void tell(String format, Object... arguments) {
        lines.add(new Line(format, arguments));
    }

    void clear() {
        lines.clear();
    }

    /** Leaves out the middle of a long story, because {@code lab} would cut off its end. */
    @Override
    public String toString() {
        var texts = lines.stream().map(line -> String.format(Locale.ROOT, line.format(), line.arguments()))
            .collect(Collectors.toCollection(ArrayList::new));
        var skipped = texts.size() - FIRST_LINES - LAST_LINES;
        if (skipped > 1) {
            texts.subList(FIRST_LINES, FIRST_LINES + skipped).clear();
            texts.add(FIRST_LINES, "(" + skipped + " more things happen.)");
        }
        return String.join("\n", texts);
    }
}
