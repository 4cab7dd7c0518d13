package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.EditorText;
import brokerfromscratch.lab.WrongUse;
import com.fasterxml.jackson.dataformat.csv.CsvMapper;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads a roster as spreadsheets save it. Neither the separator nor the row of the header is known, so this tries all of them,
 * and takes the one in which it knows the most titles.
 */
final class RosterFile {
    private static final String SEPARATORS = ";\t,|";
    private static final int LONGEST_CELL = 200;

    /** Rows that are nobody. The first one is in the grade books that Canvas exports. */
    private static final Set<String> NOBODY = Set.of("pointspossible", "total", "totals", "sum");

    /** The kinds of columns, with their titles as {@link Names#plain} writes them. */
    private enum Column {
        NAME("(full|students?|sortable|display|participant|vollstandiger)?name|student|participant|nom|nombre"),
        FIRST("(first|given|fore|vor)names?|first|prenom"),
        LAST("(last|sur|family|nach|familien)name|last|nomdefamille|apellidos?"),
        ID("(canvas|student)?(user)?id|idnumber|student(number|no)|matrikel(nummer|nr)"),
        TEAM("(team|group|pair|gruppe)(name|s)?"),
        ALIAS("e?mail(address|adresse)?|(sis)?login(id)?|username|alias(es)?\\d*|(moodle|canvas|platform)(name)?");

        private final String titles;

        Column(String titles) {
            this.titles = titles;
        }

        boolean has(String title) {
            return Names.plain(title).matches(titles);
        }
    }

    private final List<String> header;
    private final List<List<String>> rows;

    private RosterFile(List<String> header, List<List<String>> rows) {
        this.header = header;
        this.rows = rows;
    }

    static Roster read(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new WrongUse("--roster needs a CSV file, but there is no file " + file);
        }
        var text = EditorText.decoded(Files.readAllBytes(file));
        if (text.indexOf('\0') >= 0) {
            throw new WrongUse(file + " is not a text file. In your spreadsheet, save the roster as CSV");
        }
        var people = SEPARATORS.chars().mapToObj(separator -> table(text, (char) separator)).flatMap(Optional::stream)
            .max(Comparator.comparingLong(RosterFile::knownTitles).thenComparingLong(RosterFile::rowsThatFit)
                .thenComparingInt(table -> table.header.size()))
            .orElseThrow(() -> new WrongUse(("%s has no header with a column Name, or with First name and Last name; or a "
                + "quotation mark in it is not closed. It begins with: %s").formatted(file, TextFiles.inOneLine(text, 80))))
            .people();
        if (people.isEmpty()) {
            throw new WrongUse(file + " has no names below its header");
        }
        return new Roster(people);
    }

    private static Optional<RosterFile> table(String text, char separator) {
        var rows = rows(text, separator);
        return IntStream.range(0, rows.size()).mapToObj(i -> new RosterFile(rows.get(i), rows.subList(i + 1, rows.size())))
            .filter(table -> table.has(Column.NAME) || table.has(Column.FIRST) && table.has(Column.LAST))
            .max(Comparator.comparingLong(RosterFile::knownTitles));
    }

    /** Returns no rows if the text is no CSV with this separator. */
    private static List<List<String>> rows(String text, char separator) {
        var reader = new CsvMapper().readerFor(String[].class).with(CsvParser.Feature.WRAP_AS_ARRAY)
            .with(CsvParser.Feature.TRIM_SPACES).with(CsvSchema.emptySchema().withColumnSeparator(separator));
        try (var rows = reader.<String[]>readValues(text)) {
            return rows.readAll().stream().map(row -> Stream.of(row)
                .map(cell -> TextFiles.inOneLine(cell.replaceAll("\\h", " "), LONGEST_CELL))
                .map(cell -> cell.replaceFirst("^(\\d+)[.,]0+$", "$1")).toList()).toList();              // an id as a number
        } catch (IOException e) {
            return List.of();
        }
    }

    private boolean has(Column column) {
        return header.stream().anyMatch(column::has);
    }

    private long knownTitles() {
        return Stream.of(Column.values()).filter(this::has).count();
    }

    private long rowsThatFit() {
        return rows.stream().filter(row -> row.size() == header.size()).count();
    }

    /** A person can have several rows, for example one for each section. Namesakes differ in their ids or aliases. */
    private List<Roster.Person> people() {
        var unique = new LinkedHashMap<List<Object>, List<String>>();
        rows.stream().filter(this::isPerson).forEach(row ->
            unique.putIfAbsent(List.of(Names.exact(name(row)), cell(row, Column.ID), aliases(row)), row));
        var names = unique.values().stream().map(row -> Names.exact(name(row))).toList();
        var people = new ArrayList<Roster.Person>();
        for (var row : unique.values()) {
            var key = Names.exact(name(row));
            var mark = Stream.concat(cells(row, Column.ID), cells(row, Column.ALIAS)).findFirst().orElse("no id");
            var shown = names.indexOf(key) == names.lastIndexOf(key) ? name(row) : name(row) + " (" + mark + ")";
            var isTaken = people.stream().anyMatch(other -> other.shown().equals(shown));
            people.add(new Roster.Person(isTaken ? shown + " " + (people.size() + 1) : shown, name(row), cell(row, Column.ID),
                aliases(row), cells(row, Column.TEAM).toList()));
        }
        return people;
    }

    private boolean isPerson(List<String> row) {
        return !Names.plain(name(row)).isEmpty() && !NOBODY.contains(Names.plain(name(row))) && !row.equals(header)
            && !row.get(0).startsWith("# ");
    }

    /** In several languages, the word for name means the other part if there is a column for one part. */
    private String name(List<String> row) {
        var first = has(Column.FIRST) ? Column.FIRST : Column.NAME;
        var last = has(Column.LAST) ? Column.LAST : Column.NAME;
        var parts = List.of(cell(row, first), cell(row, last));
        var whole = cell(row, Column.NAME);
        return parts.stream().allMatch(part -> (" " + whole + " ").replace(',', ' ').contains(" " + part + " ")) || first == last
            ? whole : String.join(" ", parts).strip();
    }

    private List<String> aliases(List<String> row) {
        return cells(row, Column.ALIAS).flatMap(cell -> Stream.of(cell.split("\\s*\\|\\s*"))).toList();
    }

    private String cell(List<String> row, Column column) {
        return cells(row, column).findFirst().orElse("");
    }

    private Stream<String> cells(List<String> row, Column column) {
        return IntStream.range(0, Math.min(row.size(), header.size())).filter(i -> column.has(header.get(i))).mapToObj(row::get)
            .filter(cell -> !cell.isEmpty());
    }
}
