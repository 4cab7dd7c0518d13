package brokerfromscratch.lab.classroom.collecting;

import brokerfromscratch.lab.classroom.platforms.Sender;
import brokerfromscratch.lab.course.CourseLab;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A bulk download of a learning platform, sorted by person.
 *
 * <p><b>Invariant:</b> each hand-in file is a version of its own. A person's other files are put together, as one submission for
 * each lab in which they have written, or else one with the reason.
 *
 * @param uploads by the folder of the download and the label of the sender
 * @param rest    the files that belong to nobody
 */
record Download(Map<String, Upload> uploads, FileListing rest) {

    /** All files of one person. */
    record Upload(Sender sender, FileListing files) {}

    /** A few files can look like those of Canvas by chance. So they count only if they are at least half of all. */
    static Download in(FileListing listing) {
        var download = new Download(new TreeMap<>(), FileListing.empty());
        listing.files().forEach(download::add);
        var isMoodle = download.uploads.values().stream().anyMatch(each -> each.sender.platform() == Sender.Platform.MOODLE);
        return isMoodle || download.rest.names().size() * 2 <= listing.names().size() ? download
            : new Download(Map.of(), listing);
    }

    private void add(String path, FileListing.Content content) {
        var start = 0;
        for (var part : path.split("/")) {
            var sender = Sender.of(part).orElse(null);
            if (sender != null) {
                uploads.computeIfAbsent(path.substring(0, start) + sender.label(), any -> new Upload(sender, FileListing.empty()))
                    .files().files().put(path.substring(start), content);
                return;
            }
            start += part.length() + 1;
        }
        rest.files().put(path, content);
    }

    /**
     * @param prefix  for the column {@code file}
     * @param reading returns what is in the files of one person
     */
    List<Submission> submissions(String prefix, Function<FileListing, List<Submission>> reading) {
        var all = new ArrayList<Submission>();
        uploads.forEach((path, upload) ->
            versions(reading.apply(upload.files)).forEach(each -> all.add(each.from(upload.sender, prefix + path))));
        var usual = usualLab(all).orElse(null);
        return all.stream().map(each -> each.lab() == null ? each.in(usual) : each).toList();
    }

    /** Returns the lab of most submissions. A file that cannot be read was probably meant for that one. */
    private static Optional<CourseLab> usualLab(List<Submission> all) {
        return all.stream().map(Submission::lab).filter(Objects::nonNull)
            .collect(Collectors.groupingBy(lab -> lab, Collectors.counting())).entrySet().stream()
            .max(Map.Entry.<CourseLab, Long>comparingByValue().thenComparing(entry -> entry.getKey().lab()))
            .map(Map.Entry::getKey);
    }

    private static List<Submission> versions(List<Submission> parts) {
        var versions = new ArrayList<>(parts.stream().filter(part -> part.madeFor().isPresent()).toList());
        var loose = parts.stream().filter(part -> part.madeFor().isEmpty()).toList();
        var rejected = loose.stream().filter(part -> part.rejection() != null).toList();
        if (rejected.size() == parts.size()) {
            var why = rejected.stream().map(Download::rejection).collect(Collectors.joining("; "));
            var elsewhere = rejected.stream().flatMap(part -> part.elsewhere().stream()).distinct().toList();
            return List.of(Submission.rejected("", parts.get(0).sheet(), parts.get(0).lab(), why).writtenIn(elsewhere));
        }
        var notes = rejected.stream().map(part -> "Not graded: " + rejection(part) + ".").toList();
        var byLab = new LinkedHashMap<String, Submission>();
        loose.stream().filter(part -> part.rejection() == null)
            .forEach(part -> byLab.merge(part.labName(), part, Submission::updatedBy));
        versions.addAll(byLab.values());
        return versions.stream().map(each -> each.withNotes(notes)).toList();
    }

    /** A hand-in file has its author's name in its own, which anonymous marking must not show. */
    private static String rejection(Submission part) {
        return part.file().isEmpty() ? part.rejection()
            : part.file().replaceAll("(hand-in-\\d\\d)-[^/]*", "$1.zip") + ": " + part.rejection();
    }
}
