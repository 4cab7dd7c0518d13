package brokerfromscratch.lab.classroom.platforms;

import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.classroom.common.Names;
import brokerfromscratch.lab.classroom.common.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minibroker.text.EditorText;

/**
 * Reads the people in a roster: an instructor's own list, or an export of Moodle or Canvas.
 *
 * <p><b>Invariant:</b> each row with any text is the header, becomes a person, or is named in a remark.
 */
public final class RosterFile {
    private static final int LONGEST_QUOTE = 80;
    private static final Set<String> SUMS = Set.of(Canvas.POINTS_POSSIBLE, "total", "totals", "sum");
    /** Finds a sign that is a letter in another code page, such as a pound sign or a raised digit. */
    private static final Pattern NO_LETTER = Pattern.compile("[\\p{No}\\p{Sc}\\p{Sm}\\p{So}&&\\P{ASCII}]");

    private final Sheet sheet;
    private final List<String> remarks = new ArrayList<>();

    private RosterFile(Sheet sheet) {
        this.sheet = sheet;
    }

    public static Roster read(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new WrongUse("--roster needs a CSV file, but there is no file " + file);
        }
        var bytes = Files.readAllBytes(file);
        var text = EditorText.decoded(bytes);
        if (text.indexOf('\0') >= 0) {
            throw new WrongUse(file + " is not a text file. In your spreadsheet, save the roster as CSV");
        }
        var roster = new RosterFile(Sheet.in(text).orElseThrow(() -> new WrongUse(("%s has no header with a Name column, or with "
            + "First name and Last name; or a quotation mark in it is not closed. It begins with: %s")
            .formatted(file, TextFiles.inOneLine(text, LONGEST_QUOTE))))).roster(!EditorText.isUnicode(bytes));
        if (roster.rows().isEmpty()) {
            throw new WrongUse(file + " has no names below its header");
        }
        for (var person : roster.rows()) {
            if (roster.isEncodingGuessed() && NO_LETTER.matcher(person.name()).find()) {
                throw new WrongUse(("%s isn't Unicode, and as Windows-1252 (Western European) it has the name %s. In your "
                    + "spreadsheet, save the roster as \"CSV UTF-8\"").formatted(file, person.name()));
            }
        }
        return roster;
    }

    private Roster roster(boolean isEncodingGuessed) {
        var export = Export.of(sheet);
        var hasCanvasIds = sheet.has(Column.CANVAS_ID) || export.orElse(null) instanceof Canvas.Grades;
        var people = rowsByPerson().stream().map(rows -> {
            var row = rows.getFirst();
            return new Roster.Row(sheet.isWorksheet() ? writtenName(sheet, row) : name(row), id(row), hasCanvasIds ? id(row) : "",
                participant(row), aliases(row), teams(rows), row);
        }).toList();
        return new Roster(people, remarks, export, isEncodingGuessed);
    }

    /** A person can have several rows, for example one for each group. Namesakes differ in their ids or aliases. */
    private Collection<List<List<String>>> rowsByPerson() {
        var byPerson = new LinkedHashMap<List<Object>, List<List<String>>>();
        for (int i = 0; i < sheet.rows().size(); i++) {
            var row = sheet.rows().get(i);
            if (i > sheet.headerRow() && isPerson(row)) {
                var key = List.<Object>of(Names.exact(name(row)), id(row), aliases(row));
                remarkOnPerson(i, byPerson.containsKey(key));
                byPerson.computeIfAbsent(key, any -> new ArrayList<>()).add(row);
            } else if (i != sheet.headerRow() && !String.join("", row).isEmpty()) {
                remark(i, "is not read as a person");
            }
        }
        return byPerson.values();
    }

    private void remarkOnPerson(int index, boolean isRepeated) {
        var row = sheet.rows().get(index);
        if (isRepeated) {
            remark(index, "is read as the same person as an earlier row (if two people share a name, add an ID or Email)");
        } else if (row.stream().skip(sheet.header().size()).anyMatch(cell -> !cell.isEmpty())) {
            remark(index, "has more cells than the header and is read as " + name(row));
        } else if (writtenName(sheet, row).isEmpty() && !sheet.isWorksheet()) {
            remark(index, "has no name and is read as " + name(row));
        }
    }

    private void remark(int index, String what) {
        var cells = sheet.rows().get(index).stream().filter(cell -> !cell.isEmpty()).collect(Collectors.joining(", "));
        remarks.add("Row %d %s: %s".formatted(index + 1, what, TextFiles.inOneLine(cells, LONGEST_QUOTE)));
    }

    /** Canvas adds a test student when an instructor opens the students' view. */
    private boolean isPerson(List<String> row) {
        var name = Names.plain(name(row));
        var isSum = SUMS.contains(name) && sheet.cells(row, Column.ALIAS).noneMatch(alias -> alias.matches(".*\\p{L}.*"));
        var isTest = name.equals("teststudent") && sheet.has(Column.SIS_LOGIN) && sheet.cell(row, Column.SIS_USER).isEmpty();
        return !name.isEmpty() && !isSum && !isTest && !row.equals(sheet.header()) && !row.get(0).startsWith("# ");
    }

    private String name(List<String> row) {
        return writtenName(sheet, row).isEmpty() ? mark(row).orElse("") : writtenName(sheet, row);
    }

    /** Returns a person's full name. The column "name" may hold only a part: beside "Vorname", "Name" is the last name. */
    static String writtenName(Sheet sheet, List<String> row) {
        var first = sheet.has(Column.FIRST) ? Column.FIRST : Column.NAME;
        var last = sheet.has(Column.LAST) ? Column.LAST : Column.NAME;
        var parts = List.of(sheet.cell(row, first), sheet.cell(row, last));
        var whole = sheet.cell(row, Column.NAME);
        var isInWhole = parts.stream()
            .allMatch(part -> part.isEmpty() || (" " + whole + " ").replace(',', ' ').contains(" " + part + " "));
        return isInWhole || first == last ? whole : String.join(" ", parts).strip();
    }

    /** Returns what tells a person from a namesake. */
    private Optional<String> mark(List<String> row) {
        return Stream.concat(Stream.of(id(row)), aliases(row).stream()).filter(mark -> !mark.isEmpty()).findFirst();
    }

    private String id(List<String> row) {
        return Stream.concat(sheet.cells(row, Column.CANVAS_ID), sheet.cells(row, Column.ID))
            .filter(id -> !id.equals(participant(row))).findFirst().orElse("");
    }

    /** Returns {@code Participant 17} in a worksheet. The download of the same assignment has this number after the name. */
    private String participant(List<String> row) {
        return sheet.isWorksheet() ? sheet.cell(row, Column.PARTICIPANT) : "";
    }

    private List<String> aliases(List<String> row) {
        var written = sheet.cells(row, Column.ALIAS).flatMap(cell -> Stream.of(cell.split("\\s*\\|\\s*")));
        var label = participant(row).isEmpty() || writtenName(sheet, row).isEmpty() ? ""
            : writtenName(sheet, row) + "_" + participant(row).replaceAll("\\D", "");
        return Stream.concat(written, Stream.of(participant(row), label)).filter(alias -> !alias.isEmpty()).toList();
    }

    /** Moodle puts commas between the groups of a person, but the name of one group can have a comma, too. */
    private List<String> teams(List<List<String>> rows) {
        return rows.stream().flatMap(row -> sheet.cells(row, Column.TEAM)).flatMap(cell -> sheet.isWorksheet() ? Stream.of(cell)
            : Stream.concat(Stream.of(cell), Stream.of(cell.split("\\s*[,|]\\s*")))).distinct().toList();
    }
}
