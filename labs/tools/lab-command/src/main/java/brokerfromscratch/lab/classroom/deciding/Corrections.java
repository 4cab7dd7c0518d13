package brokerfromscratch.lab.classroom.deciding;

import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.classroom.platforms.Column;
import brokerfromscratch.lab.classroom.platforms.Sheet;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import minibroker.text.EditorText;

/** The instructor's decisions by hand, in {@code corrections.csv}. Once that file exists, it's only read. */
public final class Corrections {
    public static final String FILE = "corrections.csv";

    private static final String HEADER = "name,lab,points,remark";
    private static final String POINTS = "\\d{1,6}([.,]\\d+)?";
    /** Finds the digits at the beginning of a text, unless they begin a date or a time. */
    private static final Pattern DIGITS = Pattern.compile("\\d++(?![-/.:]\\d)");

    private final Path file;
    private final Course course;
    private final Sheet sheet;

    /** @param points for the whole lab. They are core points as far as the lab has any */
    public record Row(int person, String lab, BigDecimal points, String remark) {}

    /** Reads the file in a grade book's folder. If there is none, it writes one with only the header. */
    public Corrections(Path out, Course course) throws IOException {
        this.file = out.resolve(FILE);
        this.course = course;
        if (!Files.exists(file)) {
            Files.writeString(file, "\ufeff" + HEADER + "\r\n", StandardOpenOption.CREATE_NEW);
        }
        var text = EditorText.decoded(Files.readAllBytes(file));
        sheet = Sheet.in(text.isBlank() ? HEADER : text).filter(each -> each.has(Column.NAME, Column.LAB, Column.POINTS))
            .orElseThrow(() -> new WrongUse("%s needs the header %s; or a quotation mark in it is not closed"
                .formatted(file, HEADER)));
    }

    /** @throws WrongUse with the line, if a row doesn't give one person possible points in one lab */
    List<Row> rowsFor(Book book) {
        var names = new NameIndex();
        book.people().forEach(names::add);
        var byShownName = byShownName(book);
        var rows = new LinkedHashMap<List<Object>, Row>();
        for (int i = 0; i < sheet.rows().size(); i++) {
            var cells = sheet.rows().get(i);
            var name = sheet.cell(cells, Column.NAME);
            var fitting = byShownName.containsKey(name) ? List.of(byShownName.get(name)) : names.named(name);
            if (isCorrection(i, fitting)) {
                var row = row(i + 1, cells, fitting, book);
                require(rows.put(List.of(row.person, row.lab), row) == null, i + 1, "an earlier row has this person and lab");
            }
        }
        return List.copyOf(rows.values());
    }

    /** Returns the people of the rosters by their names in totals.csv, which tell namesakes apart. */
    private static Map<String, Person> byShownName(Book book) {
        var shown = new People(book.people()).shownNames();
        return book.people().stream().filter(person -> person.standing() != Person.Standing.GUEST)
            .collect(Collectors.toMap(person -> shown.get(person.key()), person -> person));
    }

    /** Above the header, a row is a title, unless it looks like a correction. Sorting in a spreadsheet can move those there. */
    private boolean isCorrection(int index, List<Person> fitting) {
        var cells = sheet.rows().get(index);
        if (index == sheet.headerRow() || String.join("", cells).matches("|#.*|sep=.?")) {
            return false;
        }
        var hasLabAndPoints = labIn(cells).isPresent() && sheet.cell(cells, Column.POINTS).matches(POINTS);
        return index > sheet.headerRow() || !fitting.isEmpty() || hasLabAndPoints;
    }

    private Row row(int line, List<String> cells, List<Person> fitting, Book book) {
        requireOneMeaning(line, cells);
        require(fitting.size() == 1, line, "\"%s\" fits %s. Write a name as in totals.csv, or an address"
            .formatted(sheet.cell(cells, Column.NAME), fitting.isEmpty() ? "nobody" : "several people"));
        var lab = labIn(cells);
        require(lab.isPresent(), line, "there is no lab \"" + sheet.cell(cells, Column.LAB) + "\"");
        var written = sheet.cell(cells, Column.POINTS);
        require(written.matches(POINTS), line, "the points must be a number, such as 0 or 1.5");
        var points = new BigDecimal(written.replace(',', '.'));
        var maximum = book.lab(lab.get()).map(Maximum::of).orElse(Maximum.UNKNOWN);
        require(!maximum.isKnown() || points.compareTo(BigDecimal.valueOf(maximum.total())) <= 0, line,
            "lab %s has only %d points".formatted(lab.get(), maximum.total()));
        return new Row(fitting.getFirst().key(), lab.get(), points, sheet.cell(cells, Column.REMARK));
    }

    private Optional<String> labIn(List<String> cells) {
        return course.find(sheet.cell(cells, Column.LAB).replaceFirst("(?i)^lab ?", "")).map(CourseLab::folder);
    }

    private void requireOneMeaning(int line, List<String> cells) {
        var points = sheet.cell(cells, Column.POINTS);
        var decimals = possibleDecimals(line, cells);
        require(decimals.isEmpty(), line, ("the points could be %1$s or %1$s.%2$s, because a comma also separates the cells. "
            + "Write %1$s.%2$s, or begin the remark with a word").formatted(points, decimals.orElse("")));
        var hasExtraCell = cells.stream().skip(sheet.header().size()).anyMatch(cell -> !cell.isEmpty());
        require(!hasExtraCell && !sheet.cell(cells, Column.REMARK).matches("\\d+"), line,
            "it has a comma too many. Write 1.5, and put a text with a comma between quotation marks");
        for (var column : List.of(Column.LAB, Column.POINTS)) {
            require(sheet.cells(cells, column).distinct().count() <= 1, line,
                "two columns with the same title have different values");
        }
    }

    /** Returns the 5 of {@code 1,5 late}. A quotation mark or a blank after the comma shows that it's no decimal comma. */
    private Optional<String> possibleDecimals(int line, List<String> cells) {
        var points = sheet.cell(cells, Column.POINTS);
        var next = sheet.positions(Column.POINTS).getFirst() + 1;
        var digits = DIGITS.matcher(Sheet.at(cells, next));
        var mayBeRemark = !sheet.positions(Column.NAME, Column.LAB).contains(next);
        if (sheet.separator() != ',' || !points.matches("\\d+") || !mayBeRemark || !digits.lookingAt()) {
            return Optional.empty();
        }
        var isWrittenSo = Pattern.compile("(^|,)\\h*" + points + "," + digits.group() + "(?!\\d)")
            .matcher(sheet.asWritten(line - 1)).find();
        return isWrittenSo ? Optional.of(digits.group()) : Optional.empty();
    }

    private void require(boolean condition, int line, String otherwise) {
        if (!condition) {
            throw new WrongUse("%s, line %d: %s. No mark has changed".formatted(file, line, otherwise));
        }
    }
}
