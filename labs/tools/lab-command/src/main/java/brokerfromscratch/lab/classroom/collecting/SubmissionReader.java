package brokerfromscratch.lab.classroom.collecting;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.check.PackageLine;
import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.classroom.platforms.Sender;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.EarlierProgress;
import brokerfromscratch.lab.course.FilledInSteps;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.Progress;
import brokerfromscratch.lab.course.StarterFiles;
import brokerfromscratch.lab.marks.MarkedLayer;
import brokerfromscratch.lab.marks.OwnBrokerSource;
import brokerfromscratch.lab.pieces.JavaFile;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.project.ProjectRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads what a participant has written in a clone. The clone may be older than this one, and any part of it may be missing. */
final class SubmissionReader {
    private static final String RECORD = StarterFiles.simple(ProjectRecord.PATH);

    private final Map<CourseLab, Map<String, String>> starters = new LinkedHashMap<>();
    private final CourseLab only;

    /** @param only the lab to grade; null for all in which something is written */
    SubmissionReader(Course course, CourseLab only) {
        this.only = only;
        course.labsAndExercises().stream().filter(lab -> lab.exists() && lab.hasSolution())
            .forEach(lab -> starters.put(lab, lab.starters().texts()));
    }

    List<String> labFolders() {
        return starters.keySet().stream().map(lab -> lab.home().getFileName().toString()).distinct().toList();
    }

    /** Returns the path in a clone for a source that was sent without its folders. Checks and their programs have none. */
    Optional<String> placeOf(String file, String text) {
        var folder = file.equals(RECORD) ? JavaFile.PACKAGE : PackageLine.folderIn(text);
        if (!file.matches("[^.:][^:]*\\.(java|yaml)") || text.contains("import org.junit.") && !isNameOfStarter(file)) {
            return Optional.empty();
        }
        return starters.keySet().stream().filter(lab -> lab.takes(file, folder, starters.get(lab).keySet()))
            .map(lab -> "%s/%s/%s".formatted(MarkedLayer.name(lab.repository().root(), lab.sourceRoot()),
                folder.isEmpty() ? lab.folderOfPackage() : folder, file)).findFirst();
    }

    /** Returns the name of the starter or record that is a part of this name, as {@code a.yaml} is of {@code a-1.yaml}. */
    String manifestNamed(String sent) {
        return Stream.concat(namesOfStarters(), Stream.of(RECORD))
            .filter(name -> name.endsWith(".yaml") && sent.contains(name.replace(".yaml", ""))).findFirst().orElse(sent);
    }

    boolean isNameOfStarter(String file) {
        return namesOfStarters().anyMatch(file::equals);
    }

    private Stream<String> namesOfStarters() {
        return starters.values().stream().flatMap(texts -> texts.keySet().stream()).map(StarterFiles::simple);
    }

    boolean isStarter(String text) {
        return starters.values().stream().anyMatch(texts -> texts.containsValue(text));
    }

    /** Returns a submission for each lab in which something is written, and at least one. */
    List<Submission> read(Repository clone, String file) throws IOException {
        var notes = new ArrayList<String>();
        var sheet = sheet(clone, notes);
        var progress = progress(clone, notes);
        var earlier = sheet == CoverSheet.NONE ? EarlierProgress.recordIn(progress)
            : ProjectRecord.ofTasks(sheet.readTasksGiven(notes));
        var found = new ArrayList<Submission>();
        for (var project : labFolders()) {
            var lab = labOf(project, clone, sheet, progress);
            var theirs = lab.in(clone);
            var written = written(theirs, lab);
            if (!written.isEmpty() || lab.lab().equals(sheet.lab())) {
                var edition = sheet.edition() > 0 ? sheet.edition() : edition(theirs, progress, lab);
                var given = FilledInSteps.in(written.values(), lab.lab(),
                    sheet == CoverSheet.NONE ? progress.lab(lab.lab()).givenWithoutComment() : sheet.given());
                var record = Submission.Work.merged(earlier, ProjectRecord.in(theirs.sourceRoot()).orElse(earlier));
                var work = new Submission.Work(written, missing(theirs, lab), given, record);
                found.add(edition != lab.file().edition() ? Submission.rejected(file, sheet, lab, otherEdition(edition, lab))
                    : new Submission(file, Sender.NONE, sheet, lab, work, notes, null, List.of()));
            }
        }
        var wanted = found.stream().filter(each -> only == null || each.lab().equals(only)).toList();
        return wanted.isEmpty() ? List.of(nothingWanted(file, sheet, found)) : wanted;
    }

    /**
     * Several labs can share a project. It is graded once: for the lab that is named, or else for the one that it has reached.
     * Only at the task pace does {@code lab} record every step, so at the others, the last lab begun is the better guide.
     */
    private CourseLab labOf(String project, Repository clone, CoverSheet sheet, Progress progress) {
        var labs = starters.keySet().stream().filter(lab -> lab.home().endsWith(project)).toList();
        var sources = labs.get(0).in(clone).sourceRoot();
        var isRecorded = ProjectRecord.in(sources).filter(record -> record.pace() == Pace.TASKS).isPresent();
        return labs.stream().filter(lab -> lab.equals(only)).findFirst()
            .or(() -> labs.stream().filter(lab -> lab.lab().equals(sheet.lab())).findFirst())
            .or(() -> labs.stream().filter(lab -> !isRecorded && progress.lab(lab.lab()).isStarted())
                .reduce((earlier, later) -> later))
            .orElseGet(() -> reached(labs, sources));
    }

    private static CourseLab reached(List<CourseLab> labs, Path sources) {
        try {
            if (labs.get(0) instanceof OwnBrokerLab own && MarkedLayer.sourceFiles(sources).size() > 1) {
                return labs.get(own.shared().read(sources, Map.of()).position().step().lab() - OwnBrokerSource.FIRST_LAB);
            }
            return labs.get(0);
        } catch (IOException | LabException beyondLimits) {
            return labs.get(0);                                 // whose grade gives the reason
        }
    }

    private Submission nothingWanted(String file, CoverSheet sheet, List<Submission> others) {
        var labs = others.stream().map(Submission::lab).toList();
        var why = labs.isEmpty() ? "nothing is written in any lab that this clone has"
            : "nothing is written in this lab, only in " + labs.stream().map(CourseLab::folder).collect(Collectors.joining(", "));
        return Submission.rejected(file, sheet, only, why).writtenIn(labs);
    }

    private static CoverSheet sheet(Repository clone, List<String> notes) {
        var file = clone.root().resolve(CoverSheet.FILE);
        try {
            var sheet = Files.exists(file) ? TextFiles.JSON.readValue(file.toFile(), CoverSheet.class) : null;
            return Objects.requireNonNullElse(sheet, CoverSheet.NONE);
        } catch (IOException e) {
            notes.add(CoverSheet.FILE + " cannot be read.");
            return CoverSheet.NONE;
        }
    }

    private static Progress progress(Repository clone, List<String> notes) throws IOException {
        var progress = Progress.ofOther(clone);
        try {
            progress.editions();
        } catch (LabException e) {
            notes.add(".lab/progress.json cannot be read.");
            Folders.delete(clone.learner());                    // in our copy
        }
        return progress;
    }

    /** Returns the sources that are neither our starters nor those of their own clone. */
    private Map<String, String> written(CourseLab theirs, CourseLab ours) throws IOException {
        var texts = TextFiles.sourcesIn(theirs.sourceRoot());
        texts.values().removeIf(String::isBlank);
        texts.remove(ProjectRecord.PATH);
        texts.entrySet().removeAll(starters.get(ours).entrySet());
        if (!texts.isEmpty()) {
            ifReadable(() -> theirs.starters().changed()).ifPresent(texts.keySet()::retainAll);
        }
        return texts;
    }

    private List<String> missing(CourseLab theirs, CourseLab ours) throws IOException {
        var texts = TextFiles.sourcesIn(theirs.sourceRoot());
        return starters.get(ours).keySet().stream().filter(name -> texts.getOrDefault(name, "").isBlank())
            .map(StarterFiles::simple).toList();
    }

    /** After {@code git pull}, the files are of the edition that the progress names. */
    private static int edition(CourseLab theirs, Progress progress, CourseLab ours) {
        return Optional.ofNullable(progress.editions().get(ours.lab())).or(() -> ifReadable(() -> theirs.file().edition()))
            .orElse(ours.file().edition());
    }

    private static String otherEdition(int edition, CourseLab lab) {
        var here = lab.file().edition();
        return "it is written for edition %d of the lab, but this clone has edition %d, whose steps differ. %s".formatted(edition,
            here, edition > here ? "Update this clone: git pull"
                : "Copy its sources into a clone of your own with that edition, and run this there: ./lab check " + lab.lab());
    }

    /** Empty if the clone lacks its lab.yaml or its finished layer, or if they are damaged. Neither is graded. */
    private static <T> Optional<T> ifReadable(Supplier<T> reading) {
        try {
            return Optional.of(reading.get());
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }
}
