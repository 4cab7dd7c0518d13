package brokerfromscratch.lab.classroom.showing;

import static java.nio.charset.StandardCharsets.UTF_8;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.classroom.deciding.Version;
import brokerfromscratch.lab.classroom.platforms.Canvas;
import brokerfromscratch.lab.classroom.platforms.Moodle;
import brokerfromscratch.lab.classroom.platforms.Sender;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * Packs the pages of one lab so that Moodle or Canvas hands them all back after one upload.
 *
 * <p><b>Invariant:</b> all members of a group get its page, so a group has one only if their marks and remarks are the same.
 */
record FeedbackZip(Term term, Feedback feedback, Imports imports, Terminal terminal) {

    static String nameFor(Sender.Platform platform, String lab) {
        return platform.name().toLowerCase(Locale.ROOT) + "-feedback-" + lab + ".zip";
    }

    /** @param hasWorksheet true if the roster is this lab's worksheet, which also has the numbers of those who sent nothing */
    void write(String lab, boolean hasWorksheet, OutputFiles out) throws IOException {
        for (var platform : List.of(Sender.Platform.MOODLE, Sender.Platform.CANVAS)) {
            var files = new TreeMap<String, byte[]>();
            for (var reader : readers(lab, platform, hasWorksheet).entrySet()) {
                var page = pageFor(reader.getValue(), lab);
                if (page.isPresent()) {
                    files.put(reader.getKey(), platform == Sender.Platform.MOODLE ? page.get()
                        : TextFiles.zipped(Map.of("feedback.html", page.get())));
                }
            }
            if (files.isEmpty()) {
                out.delete(nameFor(platform, lab));
            } else {
                out.write(nameFor(platform, lab), TextFiles.zipped(files));
                terminal.tell("hand back", "%s", out.pathOf(nameFor(platform, lab)));
            }
        }
    }

    /** Returns the people who get each file, by its name. */
    private Map<String, List<String>> readers(String lab, Sender.Platform platform, boolean hasWorksheet) {
        var readers = new TreeMap<String, List<String>>();
        var isMoodle = platform == Sender.Platform.MOODLE;
        var latest = new HashMap<String, Version>();                // by the sender's id
        var record = term.book().labs().get(lab);
        record.uploads().stream().filter(each -> senderOf(each).platform() == platform)
            .filter(each -> !(isMoodle ? senderOf(each).id() : senderOf(each).upload()).isEmpty())
            .forEach(each -> latest.merge(senderOf(each).id(), each, BinaryOperator.maxBy(Comparator.comparing(
                version -> isMoodle ? BigInteger.ZERO : new BigInteger(senderOf(version).upload())))));
        latest.forEach((id, version) -> readers.put(isMoodle ? Moodle.feedbackName(senderOf(version).name(), id)
            : Canvas.feedbackName(senderOf(version)), term.namesOf(version.credit().senders())));
        var ofIndividuals = imports.roster().worksheet().filter(sheet -> !sheet.isForGroups(record.sendersInMoodle()));
        if (isMoodle && hasWorksheet && ofIndividuals.isPresent()) {
            imports.peopleIn(lab).forEach((row, person) -> {
                var number = ofIndividuals.get().number(row.cells());
                if (!latest.containsKey(number)) {
                    readers.put(Moodle.feedbackName(person, number), List.of(person));
                }
            });
        }
        return readers;
    }

    private static Sender senderOf(Version version) {
        return version.grade().origin().sender();
    }

    private Optional<byte[]> pageFor(List<String> people, String lab) throws IOException {
        var sections = people.stream().map(person -> feedback.section(person, lab)).distinct().toList();
        if (sections.size() > 1) {
            terminal.tell("hand back", "%s have different marks or remarks in %s, so give each their own page",
                String.join(" & ", people), lab);
        }
        var hasMark = term.counted(people.getFirst(), lab).map(Row::entry)
            .filter(mark -> !mark.isMissing() && !mark.isWaiting()).isPresent();
        return sections.size() > 1 || !hasMark ? Optional.empty() : Optional.of(TableEscapes.page("Feedback for "
            + String.join(" & ", people), "<p>" + feedback.rules() + "</p>\n" + sections.getFirst()).getBytes(UTF_8));
    }
}
