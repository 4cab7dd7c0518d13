package brokerfromscratch.lab.classroom.platforms;

import java.util.List;
import java.util.Optional;

/**
 * A list of people, as {@link RosterFile} has read it.
 *
 * @param remarks           on the rows of its file that were left out, or may have been misread
 * @param isEncodingGuessed true if its file wasn't Unicode
 */
public record Roster(List<Row> rows, List<String> remarks, Optional<Export> export, boolean isEncodingGuessed) {
    public static final Roster NONE = new Roster(List.of(), List.of(), Optional.empty(), false);

    /**
     * @param name        empty in an anonymous worksheet
     * @param id          any number that the list has, which may just count its rows
     * @param canvasId    only if Canvas itself has written it
     * @param participant {@code Participant 17} in a worksheet
     * @param aliases     other names of this person, such as an address or a login
     * @param teams       the names under which several people hand in together
     */
    public record Row(String name, String id, String canvasId, String participant, List<String> aliases, List<String> teams,
        List<String> cells) {}

    public Optional<Moodle.Worksheet> worksheet() {
        return export.filter(Moodle.Worksheet.class::isInstance).map(Moodle.Worksheet.class::cast);
    }

    /** Returns the rows that say who somebody is. */
    public List<Row> named() {
        return rows.stream().filter(row -> !row.name.isEmpty()).toList();
    }
}
