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
import minibroker.text.EditorText;

/** The instructor's decisions by hand, in {@code corrections.csv}. Once that file exists, it's only read. */
public final class Corrections {
    public static final String FILE = "corrections.csv";

    private static final String HEADER = "name,lab,points,remark";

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
        var index = new NameIndex();
        var shown = new People(book.people()).shownNames();
        var rows = new LinkedHashMap<List<Object>, Row>();
        book.people().forEach(index::add);
        for (int i = 0; i < sheet.rows().size(); i++) {
            var cells = sheet.rows().get(i);
            if (i != sheet.headerRow() && !String.join("", cells).matches("|#.*|sep=.?")) {
                var name = sheet.cell(cells, Column.NAME);
                var exactly = book.people().stream().filter(person -> person.standing() != Person.Standing.GUEST
                    && shown.get(person.key()).equals(name)).toList();
                var row = row(i + 1, cells, exactly.isEmpty() ? index.named(name) : exactly, book);
                require(rows.put(List.of(row.person, row.lab), row) == null, i + 1, "an earlier row has this person and lab");
            }
        }
        return List.copyOf(rows.values());
    }

    private Row row(int line, List<String> cells, List<Person> fitting, Book book) {
        var remark = sheet.cell(cells, Column.REMARK);
        require(cells.stream().skip(sheet.header().size()).allMatch(String::isEmpty) && !remark.matches("\\d+"), line,
            "it has a comma too many. Write 1.5, and put a text with a comma between quotation marks");
        require(fitting.size() == 1, line, "\"%s\" fits %s. Write a name as in totals.csv, or an address"
            .formatted(sheet.cell(cells, Column.NAME), fitting.isEmpty() ? "nobody" : "several people"));
        var lab = course.find(sheet.cell(cells, Column.LAB).replaceFirst("(?i)^lab ?", "")).map(CourseLab::folder);
        require(lab.isPresent(), line, "there is no lab \"" + sheet.cell(cells, Column.LAB) + "\"");
        var points = sheet.cell(cells, Column.POINTS).replace(',', '.');
        require(points.matches("\\d{1,6}(\\.\\d+)?"), line, "the points must be a number, such as 0 or 1.5");
        var row = new Row(fitting.getFirst().key(), lab.get(), new BigDecimal(points), remark);
        book.lab(row.lab).map(Maximum::of).filter(Maximum::isKnown).map(Maximum::total).ifPresent(max ->
            require(row.points.compareTo(BigDecimal.valueOf(max)) <= 0, line,
                "lab %s has only %d points".formatted(row.lab, max)));
        return row;
    }

    private void require(boolean condition, int line, String otherwise) {
        if (!condition) {
            throw new WrongUse("%s, line %d: %s. No mark has changed".formatted(file, line, otherwise));
        }
    }
}
