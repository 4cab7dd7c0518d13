package brokerfromscratch.lab.classroom.platforms;

import brokerfromscratch.lab.classroom.common.TextFiles;
import com.fasterxml.jackson.dataformat.csv.CsvMapper;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A table of people, as spreadsheets save it. Neither the separator nor the row of the header is known, so this tries all of
 * them, and takes the one in which it knows the most titles.
 */
public final class Sheet {
    private static final String SEPARATORS = ";\t,|:";              // Moodle offers the colon
    private static final int LONGEST_CELL = 1_500;

    private final Parsed parsed;
    private final List<List<String>> rows;
    private final int headerRow;
    private final List<String> titles;                              // the header, in a language that Column knows
    private final Map<Column, List<Integer>> columns = new EnumMap<>(Column.class);

    /** @param texts each row as it's written in the file */
    private record Parsed(char separator, List<List<String>> rows, List<String> texts) {}

    private Sheet(Parsed parsed, int headerRow) {
        this.parsed = parsed;
        this.rows = parsed.rows;
        this.headerRow = headerRow;
        titles = new ArrayList<>(header());
        if (headerRow == 0) {
            WorksheetTitles.of(rows).forEach((position, title) -> {
                var isKnown = Stream.of(Column.values()).anyMatch(column -> !column.in(List.of(titles.get(position))).isEmpty());
                if (!isKnown) {
                    titles.set(position, title);
                }
            });
        }
    }

    /** Empty if no row is a header with a column for names. */
    public static Optional<Sheet> in(String text) {
        return SEPARATORS.chars().mapToObj(separator -> withHeader(parse(text, (char) separator))).flatMap(Optional::stream)
            .max(Comparator.comparingLong(Sheet::knownTitles).thenComparingLong(Sheet::rowsThatFit)
                .thenComparingInt(sheet -> sheet.header().size()));
    }

    private static Optional<Sheet> withHeader(Parsed parsed) {
        return IntStream.range(0, parsed.rows.size()).mapToObj(i -> new Sheet(parsed, i))
            .filter(sheet -> sheet.has(Column.NAME) || sheet.has(Column.FIRST, Column.LAST) || sheet.isWorksheet())
            .max(Comparator.comparingLong(Sheet::knownTitles));
    }

    /** Returns no rows if the text is no CSV with this separator. */
    private static Parsed parse(String text, char separator) {
        var reader = new CsvMapper().readerFor(String[].class).with(CsvParser.Feature.WRAP_AS_ARRAY)
            .with(CsvParser.Feature.TRIM_SPACES).with(CsvSchema.emptySchema().withColumnSeparator(separator));
        var parsed = new Parsed(separator, new ArrayList<>(), new ArrayList<>());
        try (var rows = reader.<String[]>readValues(text)) {
            for (int start = 0; rows.hasNextValue(); ) {
                parsed.rows.add(Stream.of(rows.nextValue()).map(Sheet::tidied).toList());
                var end = Math.clamp(rows.getCurrentLocation().getCharOffset() + 1, start, text.length());
                parsed.texts.add(text.substring(start, end));
                start = end;
            }
            return parsed;
        } catch (IOException e) {
            return new Parsed(separator, List.of(), List.of());
        }
    }

    /** A spreadsheet may save an id as a number with decimals. */
    private static String tidied(String cell) {
        return TextFiles.inOneLine(cell.replaceAll("\\h", " "), LONGEST_CELL).replaceFirst("^(\\d+)[.,]0+$", "$1");
    }

    private long knownTitles() {
        return Stream.of(Column.values()).filter(this::has).count();
    }

    private long rowsThatFit() {
        return rows.stream().skip(headerRow).filter(row -> row.size() == header().size()).count();
    }

    /** Returns all rows, including the header and those above it. */
    public List<List<String>> rows() {
        return rows;
    }

    public char separator() {
        return parsed.separator;
    }

    /** Returns a row with its separators and quotation marks. */
    public String asWritten(int row) {
        return parsed.texts.get(row);
    }

    public int headerRow() {
        return headerRow;
    }

    public List<String> header() {
        return rows.get(headerRow);
    }

    /** Moodle's import requires these three columns. Under anonymous grading, its worksheet has no names. */
    boolean isWorksheet() {
        return has(Column.GRADED, Column.GRADE, Column.PARTICIPANT);
    }

    public boolean has(Column... all) {
        return Stream.of(all).noneMatch(column -> positions(column).isEmpty());
    }

    public String cell(List<String> row, Column column) {
        return cells(row, column).findFirst().orElse("");
    }

    public Stream<String> cells(List<String> row, Column column) {
        return positions(column).stream().filter(i -> i < row.size()).map(row::get).filter(cell -> !cell.isEmpty());
    }

    /** Returns the positions of all columns of these kinds, from left to right. */
    public List<Integer> positions(Column... kinds) {
        return Stream.of(kinds).flatMap(kind -> columns.computeIfAbsent(kind, _ -> kind.in(titles)).stream()).distinct().sorted()
            .toList();
    }

    /** A row can be shorter than the header. */
    public static String at(List<String> row, int position) {
        return position < row.size() ? row.get(position) : "";
    }
}
