package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Night;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.OwnBrokerProject;
import brokerfromscratch.lab.course.Paragraph;
import brokerfromscratch.lab.course.Progress;
import brokerfromscratch.lab.course.ReaderFiles;
import brokerfromscratch.lab.course.StarterFiles;
import brokerfromscratch.lab.demo.PassedFinale;
import brokerfromscratch.lab.marks.OwnBrokerSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Takes over the learner's files from an older clone. It compares them with the starters that the finished layers of that clone
 * make, so it needs neither Git nor the history, and an unpacked archive will do.
 */
@Command(name = "import", description = {
    "Copies your files and progress from an older clone without changing that clone.",
    "Anything you've written here is kept. If a lab has a new edition, your old files are saved and the lab starts over.",
    "To update, clone the new version and import the old one. Or run `git pull` in the old one, if Git allows it.",
    "Example: ./lab import ../old-clone"})
public final class ImportCommand extends LearnerCommand {
    @Parameters(paramLabel = "OLD-FOLDER", description = "The path to the older clone or an unpacked archive.")
    private Path typed;

    /** A lab in the older clone: its starters and the files that the learner has changed. */
    private record OldLab(CourseLab lab, StarterFiles starters, List<String> changed, int edition) {}

    /** What happened to the older sources of a lab. */
    private enum Sources { NOTHING_NEW, COPIED, SAVED }

    @Override
    int at(LearnerContext context) throws IOException {
        var old = oldClone(context.repository());
        var progress = Progress.ofOther(old);
        var labs = read(old, progress, context);            // everything, before anything is written
        var imported = false;
        var projects = new HashSet<Path>();
        var onlySaved = new HashSet<Path>();
        for (var lab : labs) {
            if (projects.add(lab.lab.home())) {
                var sources = take(lab, progress, context);
                imported |= sources != Sources.NOTHING_NEW;
                if (sources == Sources.SAVED) {
                    onlySaved.add(lab.lab.home());
                }
            } else {                                        // labs 32 to 38 have the files of lab 31
                context.progress().imported(lab.lab.file(), progress, false);
            }
        }
        projects.clear();
        for (var lab : context.course().labs()) {           // a chapter without a lab can have a folder, too
            if (projects.add(lab.home())) {
                imported |= new OtherFilesImport(lab, lab.in(old).home(), context).run(!onlySaved.contains(lab.home()));
            }
        }
        takeFinales(old, progress, context);
        var data = old.root().resolve("target/own-broker");
        if (Files.isDirectory(data)) {
            context.terminal().say("The small broker's data stays in %s. To keep its records, copy that folder to %s.", data,
                context.repository().show(context.repository().root().resolve("target/own-broker")));
        }
        context.terminal().say("%sYour progress: %s", imported ? "" : "There is nothing to copy. ", OperatingSystem.labCommand());
        return 0;
    }

    /** Copies what the published page tells of the finales, unless this clone has played its own. */
    private static void takeFinales(Repository old, Progress progress, LearnerContext context) throws IOException {
        progress.repairedIncidents().forEach(context.progress()::incidentRepaired);
        var here = context.repository().learner();
        var names = Night.passed(context.repository()).isPresent() ? List.of(PassedFinale.FILE)
            : List.of(PassedFinale.FILE, Night.PASSED_FILE, Night.OPEN_FILE);
        for (var name : names) {
            if (Files.exists(old.learner().resolve(name)) && !Files.exists(here.resolve(name))) {
                Files.copy(old.learner().resolve(name), Files.createDirectories(here).resolve(name));
            }
        }
    }

    private Repository oldClone(Repository here) throws IOException {
        var folder = typed.toAbsolutePath().normalize();
        if (!Files.isDirectory(folder)) {
            throw new LabException("there is no folder " + folder);
        }
        folder = folder.toRealPath();
        var root = folder.endsWith("labs") && !Files.exists(folder.resolve("labs")) ? folder.getParent() : folder;
        if (root.equals(here.root().toRealPath())) {
            throw new LabException(root + " is this clone. Give the path of the older one");
        }
        if (Course.of(new Repository(root)).layerLabs().stream().noneMatch(lab -> lab.exists() && lab.hasSolution())) {
            throw new LabException(root + " is not a clone of Broker from Scratch: it has no labs");
        }
        return new Repository(root);
    }

    private static List<OldLab> read(Repository old, Progress progress, LearnerContext context) {
        var editions = progress.editions();
        var labs = new ArrayList<OldLab>();
        var theirs = Course.of(old).labs().stream().filter(lab -> lab.exists() && lab.hasSolution());
        for (var lab : theirs.toList()) {
            var here = context.course().lab(lab.lab());
            if (!here.exists() || edition(lab) > here.file().edition()) {
                throw new LabException("%s is newer than this clone: see its lab %s. Update this one first: git pull"
                    .formatted(old.root(), lab.folder()));
            }
            var starters = lab.starters();
            var changed = starters.changed().stream().filter(name -> !starters.isMissing(name)).toList();
            labs.add(new OldLab(here, starters, changed, editions.getOrDefault(lab.lab(), lab.file().edition())));
        }
        for (var here : context.course().exercises().stream().filter(CourseLab::exists).toList()) {
            var starters = here.startersIn(old);
            var changed = starters.changed().stream().filter(name -> !starters.isMissing(name) && !here.isGiven(name)).toList();
            labs.add(new OldLab(here, starters, changed, editions.getOrDefault(here.lab(), here.file().edition())));
        }
        return labs;
    }

    /** A newer version may have keys that this one does not know. */
    private static int edition(CourseLab lab) {
        try {
            return lab.file().edition();
        } catch (LabException e) {
            throw new LabException("this clone cannot read the older one. Is that one newer? " + e.getMessage(), e);
        }
    }

    private static Sources take(OldLab old, Progress progress, LearnerContext context) throws IOException {
        var lab = old.lab;
        var from = old.starters.root();
        var here = lab.starters();
        if (lab instanceof OwnBrokerLab own && hasOnlyGivenCode(own, old)) {
            here.restore(here.changed());
        }
        var mine = here.changed().stream().filter(name -> !here.isMissing(name)).toList();
        var isOlder = old.edition < lab.file().edition();
        var isFree = !isOlder && old.changed.containsAll(mine) && !StarterFiles.differs(from, mine, here.root());
        var isNew = isFree && !mine.containsAll(old.changed);
        context.progress().imported(lab.file(), progress, isNew);
        saveAgain(old.starters.lab().aside(), lab.aside());
        if (isNew) {
            StarterFiles.copy(from, old.changed, here.root());
            context.terminal().say("%s: %s", lab.folder(),
                old.changed.stream().map(StarterFiles::simple).collect(Collectors.joining(", ")));
        } else if (isOlder && !old.changed.isEmpty()) {
            sayNewEdition(lab, Optional.of(StarterFiles.save(from, old.changed, lab.aside(old.edition))), context);
        } else if (!isFree && !old.changed.isEmpty()) {
            var saved = StarterFiles.save(from, old.changed, lab.aside().resolve("imported"));
            context.terminal().say("%s: your files here stay as they are. The older clone's files are in %s", lab.folder(),
                context.repository().show(saved));
            context.terminal().say("  To use those instead, run %s, and import again.", LearnerContext.type("reset", lab.lab()));
        }
        return isNew ? Sources.COPIED : isFree || old.changed.isEmpty() ? Sources.NOTHING_NEW : Sources.SAVED;
    }

    /** Code that {@code lab start} has supplied in this clone gives way to the older project. */
    private static boolean hasOnlyGivenCode(OwnBrokerLab lab, OldLab old) throws IOException {
        var oldFiles = OwnBrokerSource.read(old.starters.root()).files();
        return old.changed.stream().anyMatch(name -> name.endsWith(".java"))
            && OwnBrokerProject.excessIn(lab.sourceRoot()).isEmpty()
            && !OwnBrokerSource.read(lab.sourceRoot()).files().equals(oldFiles) && !lab.shared().read().hasOwnCode();
    }

    private static void sayNewEdition(CourseLab lab, Optional<Path> saved, LearnerContext context) {
        var changes = lab.file().changes() == null ? "" : " " + lab.file().changes();
        context.terminal().say("%s", Paragraph.indented("", lab.folder() + ": there is a new edition." + changes));
        saved.ifPresent(folder -> context.terminal().say("  Your older files are in %s", context.repository().show(folder)));
    }

    /**
     * After `git pull`, a lab can have a new edition, with the learner's files of the one before. They are saved, and the lab
     * begins again.
     */
    public static void startNewEditions(Repository repository) throws IOException {
        var context = LearnerContext.at(repository, Terminal.into(System.err));         // the output of `lab run` is for a script
        var editions = context.progress().editions();
        for (var lab : context.course().layerLabs()) {
            var edition = editions.get(lab.lab());
            if (edition != null && lab.exists() && lab.hasSolution() && edition < lab.file().edition()) {
                var here = lab.starters();
                var saved = here.restore(here.changed(), lab.aside(edition));
                sayNewEdition(lab, saved, context);
                context.progress().newEdition(lab.file());
            }
        }
    }

    /** What `lab reset` and earlier editions have saved there. */
    private static void saveAgain(Path from, Path to) throws IOException {
        var files = ReaderFiles.below(from).stream().map(from::resolve).filter(Files::isRegularFile)
            .filter(file -> !file.getParent().equals(from)).toList();
        for (var folder : files.stream().map(file -> from.relativize(file).getName(0)).distinct().toList()) {
            var root = from.resolve(folder);
            StarterFiles.save(root, files.stream().filter(file -> file.startsWith(root)).map(root::relativize)
                .map(Path::toString).toList(), to.resolve(folder));
        }
    }
}
