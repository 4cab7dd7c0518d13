package brokerfromscratch.lab.classroom.platforms;

import brokerfromscratch.lab.classroom.common.Names;
import brokerfromscratch.lab.classroom.common.Points;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A platform's own table of grades, which was given as the roster of this run. Nothing of it is remembered but its people. */
public sealed interface Export permits Canvas.Grades, Moodle.Grades, Moodle.Worksheet {

    /**
     * The place of one lab in an export.
     *
     * @param column  which has the grades that are already there
     * @param maxima  the file to import has a grade out of each of them
     * @param head    the first rows of that file
     * @param row     makes another from a person's row of the export and their grades
     * @param summary for the instructor: where the points go, and on which scale
     */
    record Assignment(int column, List<BigDecimal> maxima, List<List<?>> head,
            BiFunction<List<String>, List<BigDecimal>, List<?>> row, String summary) {

        /** Returns the platform's grade as it's written. Empty only for a blank cell, which is a dash in Moodle. */
        public Optional<String> gradeIn(Roster.Row person) {
            return Optional.of(Sheet.at(person.cells(), column)).filter(cell -> !cell.isEmpty() && !cell.equals("-"));
        }

        /** Returns true if a platform's grade is exactly these points. A letter never is. */
        public boolean isSame(String grade, Points points) {
            var scales = grade.endsWith("%") ? List.of(BigDecimal.valueOf(100)) : maxima;
            return number(grade.replace("%", ""))
                .filter(number -> scales.stream().anyMatch(max -> points.outOf(max).compareTo(number) == 0)).isPresent();
        }

        public List<List<?>> table(Map<Roster.Row, Points> grades) {
            return Stream.concat(head.stream(), grades.entrySet().stream().<List<?>>map(each ->
                row.apply(each.getKey().cells(), maxima.stream().map(each.getValue()::outOf).toList()))).toList();
        }
    }

    static Optional<Export> of(Sheet sheet) {
        return Canvas.exportIn(sheet).or(() -> Moodle.exportIn(sheet));
    }

    /** Returns what the name of a file to import begins with. */
    String kind();

    /** Returns the place of a lab, if there is no doubt about it. */
    Optional<Assignment> assignmentOf(String lab, int maxPoints);

    /** Returns what the instructor can do if a lab has no place. */
    default String remedy(String lab) {
        return "the export needs exactly one assignment with points and with \"Lab " + lab.substring(0, 2) + "\" in its title";
    }

    /** Both platforms write decimals in the instructor's language. So the last point or comma is the decimal one. */
    static Optional<BigDecimal> number(String cell) {
        return Optional.of(cell.replaceAll(" |[.,](?=.*[.,])", "").replace(',', '.'))
            .filter(text -> text.matches("\\d+(\\.\\d+)?")).map(BigDecimal::new);
    }

    /**
     * Returns the position of a lab's assignment, if exactly one title fits best. If there is a "Lab 1", the numbers
     * probably count weeks, so "Lab 2" need not be lab 02.
     *
     * @param titles of the assignments, by position
     */
    static Optional<Integer> columnOf(String lab, Map<Integer, String> titles) {
        Function<String, List<Integer>> fitting = words -> titles.keySet().stream().filter(i -> Pattern.compile(words)
            .matcher(String.join(" ", Names.plainWords(titles.get(i).replace(',', ' ')))).find()).toList();
        var number = "0?" + Integer.parseInt(lab.substring(0, 2));
        var name = lab.substring(3).replace('-', ' ');
        var countsWeeks = !fitting.apply("\\blab ?1\\b").isEmpty();
        return Stream.of("\\b(lab)?" + number + " " + name + "\\b", "(\\blab ?\\d* |^)" + name + "( lab)?$",
                "\\blab ?" + (countsWeeks ? lab.substring(0, 2) : number) + "\\b")
            .map(fitting).filter(found -> !found.isEmpty()).findFirst().filter(found -> found.size() == 1).map(List::getFirst);
    }
}
