package brokerfromscratch.lab.tasks;

import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.OwnBrokerProject;
import brokerfromscratch.lab.pieces.Task;
import brokerfromscratch.lab.project.MisplacedClass;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.project.ProjectRecord;
import brokerfromscratch.lab.project.ReaderProject;
import brokerfromscratch.lab.project.SecondCopy;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.tasks.Mishap.Kind;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Compares the learner's files with their record, before {@code lab} goes forward or gives advice. It changes nothing. A file
 * from an earlier step is no mishap, because {@code lab start} can add what that lacks.
 */
public final class ProjectCheck {
    private static final Pattern CONFLICT_MARK = Pattern.compile("(?m)^(<{7}|\\|{7}|={7}|>{7})( .*)?$");

    private final LearnerContext context;
    private final OwnBrokerProject shared;
    private final ReaderProject project;

    public ProjectCheck(LearnerContext context) {
        this.context = context;
        shared = context.course().ownBroker();
        project = shared.read();
    }

    /** Returns what stops a learner who goes task by task in this lab, or who did so until their record was lost. */
    public static Optional<Mishap> before(CourseLab lab, LearnerContext context) {
        if (!(lab instanceof OwnBrokerLab)) {
            return Optional.empty();
        }
        var goesTaskByTask = context.hasPace(Pace.TASKS) || isRecordLost(context);
        return goesTaskByTask ? new ProjectCheck(context).firstMishap() : Optional.empty();
    }

    /** Those come first that not even a named step may pass over. */
    public Optional<Mishap> firstMishap() {
        return Stream.<Supplier<Optional<Mishap>>>of(this::newerRelease, this::conflict, this::unwritableText, this::movedClass,
            this::secondCopy, this::lostRecord, this::missingClass, this::aheadOfRecord, this::otherDesign, this::emptied)
            .map(Supplier::get).flatMap(Optional::stream).findFirst();
    }

    // ---- the record ----

    public Optional<Mishap> newerRelease() {
        if (project.record().release() <= shared.ours().changes().latest()) {
            return Optional.empty();
        }
        return found(Kind.NEWER_RELEASE, "%s is from release %d of the course, which is newer than this clone."
            .formatted(ProjectRecord.PATH, project.record().release()),
            "Update this clone first. See \"Update to a new version\" in labs/README.md.");
    }

    /** Returns false for a project that never had a record, and at the paces that need none. */
    public static boolean isRecordLost(LearnerContext context) {
        var shared = context.course().ownBroker();
        if (context.hasPace(Pace.LINES) || context.hasPace(Pace.DESIGN) || shared.isEmpty()) {
            return false;
        }
        if (ProjectRecord.isIntactIn(shared.sources())) {
            return shared.record().bindsStep() && !shared.read().position().isRecorded();       // there is no such step
        }
        var hasOurCode = !shared.read().position().step().equals(Stop.BEGINNING);
        return hasOurCode && new ProjectCheck(context).hasHadRecord();
    }

    private boolean hasHadRecord() {
        if (ProjectRecord.in(shared.sources()).isPresent() || context.progress().hasSeenRecord()) {
            return true;
        }
        if (context.hasPace(Pace.TASKS) && hasHadTasks()) {
            return true;
        }
        return project.files().values().stream().anyMatch(text -> text.contains(Task.TODO));
    }

    private boolean hasHadTasks() {
        return project.tasks().stream().anyMatch(task -> context.progress().task(task).green() != null);
    }

    private Optional<Mishap> lostRecord() {
        if (!isRecordLost(context)) {
            return Optional.empty();
        }
        return found(Kind.LOST_RECORD, ProjectRecord.PATH + ", which says where your project is, is missing or can't be read.",
            "Bring it back with Git, or from the computer that has it.",
            "Or name your step, which restores the given code and keeps your answers. Your code looks like step %s: %s"
                .formatted(here(), naming(here())),
            context.pace().isEmpty() ? "If you type all the code yourself: " + LearnerContext.type("--pace lines") : "");
    }

    private Optional<Mishap> aheadOfRecord() {
        var ofCode = project.position().stepOfCode();
        if (!here().comesBefore(ofCode)) {
            return Optional.empty();
        }
        return found(Kind.AHEAD_OF_RECORD, "%s says step %s, but there is later code in %s."
            .formatted(ProjectRecord.PATH, here(), TaskStartText.names(project.position().ahead())),
            "If Git or another computer has a newer position.yaml, bring that here.",
            "Or name the step that you're at. Your code looks like step %s: %s".formatted(ofCode, naming(ofCode)));
    }

    // ---- the files ----

    private Optional<Mishap> conflict() {
        var places = project.files().keySet().stream().flatMap(path -> conflictIn(path).stream()).toList();
        if (places.isEmpty()) {
            return Optional.empty();
        }
        return found(Kind.CONFLICT, "Git has left an unresolved conflict at " + String.join(", ", places) + ".",
            "Keep the version that you want, and delete the rest with its marks (<<<<<<<, |||||||, =======, >>>>>>>).",
            "Then run \"git add labs\".", "Finish a merge with \"git commit\", or a rebase with \"git rebase --continue\".");
    }

    /** In a file that can be parsed, a single mark is just part of a comment. */
    private Optional<String> conflictIn(String path) {
        var text = project.files().get(path);
        var marks = CONFLICT_MARK.matcher(text).results().toList();
        var isComplete = marks.stream().map(mark -> mark.group(1)).toList().containsAll(List.of("<<<<<<<", ">>>>>>>"));
        return marks.stream().findFirst().filter(any -> isComplete || project.syntaxErrors().containsKey(path))
            .map(mark -> path + ":" + text.substring(0, mark.end()).lines().count());
    }

    private Optional<Mishap> unwritableText() {
        return project.files().keySet().stream().filter(path -> !shared.survivesRewriting(path)).findFirst()
            .flatMap(path -> found(Kind.UNWRITABLE_TEXT, path + " has characters that lab couldn't write back unchanged.",
                "Save it as UTF-8 in your editor."));
    }

    private Optional<Mishap> movedClass() {
        return MisplacedClass.allIn(project).stream().filter(each -> each.foundAt().isPresent()).findFirst()
            .flatMap(moved -> found(Kind.MOVED_CLASS, "Our class from %s has been moved or renamed. It's now at %s:%d."
                .formatted(moved.path(), moved.foundAt().get().path(), moved.foundAt().get().line()),
                "The next steps and the quick tests need it in its old place, under its old name. Move or rename it back, "
                    + "and keep only one version."));
    }

    private Optional<Mishap> secondCopy() {
        return SecondCopy.firstIn(project).flatMap(copy -> found(Kind.SECOND_COPY,
            "%s declares the same class as %s.".formatted(copy.path(), copy.original()),
            "Keep the version that you want in %s, and move all copies out of src/main/java.".formatted(copy.original())));
    }

    /** A file beyond our limits hasn't been read, but it isn't missing. */
    private Optional<Mishap> missingClass() {
        var paths = MisplacedClass.allIn(project).stream().map(MisplacedClass::path)
            .filter(path -> project.files().containsKey(path) || !Files.exists(shared.sources().resolve(path))).toList();
        if (paths.isEmpty() || !project.isBound()) {
            return Optional.empty();
        }
        return found(Kind.MISSING_CLASS, "Your project is at step %s, but %s %s missing or empty."
            .formatted(here(), TaskStartText.names(paths), paths.size() == 1 ? "is" : "are"),
            "Git or your IDE's history can bring a file back with your answers.",
            "If it's still on your other computer, run \"git add labs\" there, commit and push.",
            "Or restore all given code, with a stub for each missing answer: " + naming(here()));
    }

    private Optional<Mishap> otherDesign() {
        if (!project.hasOtherDesign()) {
            return Optional.empty();
        }
        return found(Kind.OTHER_DESIGN, "Your code has a design of its own, so it stays as it is.",
            "To keep working on it: " + LearnerContext.type("--pace design"),
            "To save a copy and begin task by task: " + naming(Stop.of(project.tasks().get(0))));
    }

    private Optional<Mishap> emptied() {
        if (!shared.isEmpty() || !hasHadTasks()) {
            return Optional.empty();
        }
        return found(Kind.EMPTIED, "Your project is empty, but it has had tasks. If you stashed or moved it, bring it back.",
            "To begin again: " + naming(Stop.of(project.tasks().get(0))));
    }

    private Stop here() {
        return project.position().step();
    }

    private static String naming(Stop step) {
        return OwnBrokerProject.restoring(step, true);
    }

    private static Optional<Mishap> found(Kind kind, String... paragraphs) {
        return Optional.of(Mishap.of(kind, paragraphs));
    }
}
