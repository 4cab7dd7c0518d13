package brokerfromscratch.testkit.shell;

import java.lang.reflect.RecordComponent;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An unmodifiable list of records that JShell shows as a table. Each heading is the name of a method of the rows. */
public final class Rows<R extends Record> extends AbstractList<R> {
    private final String caption;
    private final List<R> rows;
    private final List<String> notes;

    /** @param notes lines below the table, such as the reason why it is empty */
    Rows(String caption, List<R> rows, List<String> notes) {
        this.caption = caption;
        this.rows = List.copyOf(rows);
        this.notes = notes;
    }

    /** Returns the rows for which the condition holds, again as a table. */
    public Rows<R> where(Predicate<? super R> condition) {
        var matching = rows.stream().filter(condition).toList();
        return new Rows<>(caption, matching, matching.isEmpty() && !isEmpty() ? List.of("none meets the condition") : notes);
    }

    @Override
    public R get(int index) {
        return rows.get(index);
    }

    @Override
    public int size() {
        return rows.size();
    }

    @Override
    public String toString() {
        return Screen.uncut(table() + notes.stream().map(note -> "\n" + note).collect(Collectors.joining()), size());
    }

    private String table() {
        if (rows.isEmpty()) {
            return caption + ": no rows";
        }
        var columns = List.of(rows.get(0).getClass().getRecordComponents());
        var lines = new ArrayList<>(List.of(columns.stream().map(RecordComponent::getName).toList()));
        rows.forEach(row -> lines.add(columns.stream().map(column -> cell(row, column)).toList()));
        var format = IntStream.range(0, columns.size())
            .mapToObj(i -> "%-" + lines.stream().mapToInt(line -> line.get(i).length()).max().orElseThrow() + "s")
            .collect(Collectors.joining("  "));
        return Stream.concat(Stream.of(caption), lines.stream().map(line -> format.formatted(line.toArray()).stripTrailing()))
            .collect(Collectors.joining("\n"));
    }

    private static String cell(Record row, RecordComponent column) {
        try {
            return String.valueOf(column.getAccessor().invoke(row));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("broken invariant: the type of a row must be public", e);
        }
    }
}
