package brokerfromscratch.lab.publish;

import static java.nio.charset.StandardCharsets.UTF_8;

import brokerfromscratch.brokers.machine.CloneAddress;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.check.CheckEngine;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.ExamRun;
import brokerfromscratch.lab.check.ResultsFile;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.ExerciseLab;
import brokerfromscratch.lab.course.LayerLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.Paragraph;
import brokerfromscratch.lab.course.ReaderFiles;
import brokerfromscratch.lab.course.Route;
import brokerfromscratch.lab.publish.Readme.Section;
import brokerfromscratch.lab.tasks.TaskJudge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks and records the labs, and only then writes the folder. A lab that is in the folder stays there. If this run does not
 * update it, the folder's own sources are checked again.
 */
public final class Portfolio {
    private final LearnerContext context;
    private final Path root;
    private final PublishedFolder folder;
    private final Privacy privacy;
    /** The files and source folders that this run replaces, and their new content. */
    private final List<String> places = new ArrayList<>();
    private final Map<String, byte[]> files = new TreeMap<>();
    /** The other files of the labs that this run updates. */
    private final Map<CourseLab, ProjectFiles> projects = new LinkedHashMap<>();

    public Portfolio(LearnerContext context, Path typed) throws IOException {
        this.context = context;
        root = typed.toAbsolutePath().normalize();
        var target = Folders.real(root);
        var clone = Folders.real(context.repository().root());
        if (clone.startsWith(target) || Stream.of("labs", "solutions").map(clone::resolve).anyMatch(target::startsWith)) {
            throw new WrongUse("--publish needs a folder of its own next to the course, for example ../my-broker");
        }
        if (Stream.iterate(root, path -> path != null, Path::getParent).anyMatch(Files::isRegularFile)) {
            throw new WrongUse("--publish needs a folder, but %s is a file or has a file in its path".formatted(typed));
        }
        folder = new PublishedFolder(root);
        privacy = Privacy.ofThisComputer(context.repository());
    }

    /**
     * @param typedOrNull the lab to add or update; null for all in which the learner has written
     * @param name        empty for none
     */
    public void publish(String typedOrNull, String name, CheckEngine engine) throws IOException, InterruptedException {
        var works = works(typedOrNull == null ? null : context.existingLab(typedOrNull));
        folder.requireUnchanged(places, files);
        context.terminal().say("%s%n", Paragraph.indented("", announcement(works.stream().map(LabSnapshot::lab).toList())));
        var scratch = Files.createTempDirectory(
            Files.createDirectories(context.repository().root().resolve("target/lab/publish")), "run-");
        var filming = new ScriptRecorder(context.repository(), context.terminal(), scratch.resolve("filming"));
        var sections = new ArrayList<Section>();
        for (var work : works) {
            sections.add(examine(work, engine, filming, scratch.resolve(work.lab().lab())));
        }
        write(sections, name);
        if (sections.stream().noneMatch(section -> section.work().isOwnBroker())) {
            Folders.deleteIfPossible(scratch);             // a failed examination has named the folders of its nodes
        }
    }

    /** Returns what publishing these labs repeats, and how long that takes on an idle computer. */
    static String announcement(List<CourseLab> labs) {
        var parts = new ArrayList<String>();
        var own = labs.stream().filter(OwnBrokerLab.class::isInstance).map(CourseLab::lab).findFirst();
        var layers = labs.stream().filter(LayerLab.class::isInstance).map(CourseLab::lab).sorted().toList();
        var hasExam = own.filter(ExamRun.LAB::equals).isPresent();
        own.ifPresent(last -> parts.add("the small broker's checks up to lab %s%s".formatted(last,
            hasExam ? ", its quick tests and the exam" : " and its quick tests")));
        if (!layers.isEmpty()) {
            parts.add("the checks and recordings of " + Course.inWords(layers));
        }
        return ("The page reports only fresh results, so this repeats %s. Allow %s. The folder is written last, so you can stop "
            + "the checks with Ctrl-C.").formatted(String.join(", and then ", parts),
                !hasExam ? "a few minutes" : layers.isEmpty() ? "10 to 15 minutes" : "15 minutes or more");
    }

    private List<LabSnapshot> works(CourseLab namedOrNull) throws IOException {
        if (namedOrNull instanceof ExerciseLab) {
            throw new LabException("lab %s is a workshop's exercise, which can't be published. To hand it in, leave out --publish"
                .formatted(namedOrNull.lab()));
        }
        var labs = new ArrayList<CourseLab>(context.course().layerLabs());
        labs.add(0, ownBrokerLab(namedOrNull));
        var leading = labsOfApplication();
        labs.sort(Comparator.comparingInt(lab -> leading.contains(lab.lab()) ? leading.indexOf(lab.lab()) : leading.size()));
        var works = new ArrayList<LabSnapshot>();
        for (var lab : labs.stream().filter(CourseLab::exists).toList()) {
            var inClone = LabSnapshot.read(lab, lab.sourceRoot());
            var inFolder = LabSnapshot.read(lab, root.resolve(LabSnapshot.placeOf(lab)));
            if ((namedOrNull == null || lab.equals(namedOrNull)) && !inClone.written().isEmpty()) {
                works.add(inClone);
                places.add(LabSnapshot.placeOf(lab));
                files.putAll(inClone.files());
                projects.put(lab, ProjectFiles.of(lab));
            } else if (folder.labs().contains(lab.lab()) && !inFolder.sources().isEmpty()) {
                works.add(inFolder);
            }
        }
        nameFilesWithoutCode(namedOrNull == null ? context.course().labs() : List.of(namedOrNull));
        if (works.stream().noneMatch(work -> namedOrNull == null || work.lab().equals(namedOrNull))) {
            throw new LabException("there is nothing to publish yet: you haven't written any code in "
                + (namedOrNull == null ? "any lab" : "lab " + namedOrNull.lab()));
        }
        works.forEach(work -> places.add(LabSnapshot.recordingOf(work.lab())));
        return works;
    }

    /** The page reports on checked Java sources, so it has no place for a lab with only notes or a broker in another language. */
    private void nameFilesWithoutCode(List<CourseLab> labs) throws IOException {
        var published = projects.keySet().stream().map(CourseLab::home).toList();
        for (var home : labs.stream().map(CourseLab::home).distinct().filter(home -> !published.contains(home)).toList()) {
            var folder = new ReaderFiles(home);
            var names = folder.changed().stream().filter(name -> !folder.isCourseMaterial(name)).toList();
            if (!names.isEmpty()) {
                context.terminal().say("Left out because %s has no Java code of yours to check: %s",
                    context.repository().show(home), String.join(", ", names));
            }
        }
    }

    /** Returns the labs with which the page begins on the route for applications, and none on another route. */
    private List<String> labsOfApplication() {
        var isOnIt = context.course().route(context.progress()).filter(Route::isForApplications).isPresent();
        return context.course().routes().stream().filter(route -> isOnIt && route.isForApplications())
            .flatMap(route -> route.labs().stream()).toList();
    }

    /** Returns the one lab of the small broker that is checked. Its checks include those of the labs before it. */
    private CourseLab ownBrokerLab(CourseLab namedOrNull) throws IOException {
        if (namedOrNull instanceof OwnBrokerLab) {
            return namedOrNull;
        }
        var labs = context.course().ownBrokerLabs();
        var isUpdated = namedOrNull == null && !LabSnapshot.read(labs.get(0), labs.get(0).sourceRoot()).written().isEmpty();
        return labs.stream()
            .filter(lab -> folder.labs().contains(lab.lab()) || isUpdated && context.progress().lab(lab.lab()).isStarted())
            .reduce((earlier, later) -> later).orElse(labs.get(0));
    }

    private Section examine(LabSnapshot work, CheckEngine engine, ScriptRecorder filming, Path scratch)
            throws IOException, InterruptedException {
        context.terminal().say("Checking lab %s%s ...", work.lab().folder(), work.isOwnBroker() ? " and those before it" : "");
        var job = work.lab().check().withSources(work.copyTo(scratch.resolve("project"))).withWork(scratch.resolve("work"));
        if (work.isOwnBroker() && projects.containsKey(work.lab())) {
            OwnTests.keepCompiling(projects.get(work.lab()), work.lab(), job.sources(), scratch.resolve("tests"));
        }
        var report = engine.check(work.isOwnBroker() ? job.withMoment(CheckJob.When.ALWAYS) : job);
        if (!ResultsFile.isFor(report)) {
            throw new NotJudged("nothing was written: " + String.join(" ", report.problem().lines()));
        }
        var isGreen = report.isCoreGreen() && !report.isMomentRed();
        context.terminal().say("  %s%s", Readme.result(report).replaceAll("^\\W+", ""),
            isGreen ? "" : ". For details: " + LearnerContext.type("check", job.lab().lab()));
        var origin = work.lab() instanceof OwnBrokerLab own ? withTasks(own, work, job.sources(), scratch.resolve("tasks"))
            : new SolutionUse(work, context.progress(), List.of(), Set.of());
        if (work.lab() instanceof LayerLab lab) {
            var picture = report.problem() != null ? Optional.<ScriptRecorder.Picture>empty()
                : filming.of(lab, job.sources(), step -> report.isGreen(step) && origin.isLearners(step));
            return new Section(work, report, origin, picture, Optional.empty());
        }
        var exam = job.lab().lab().equals(ExamRun.LAB) && report.isCoreGreen() ? ExamResult.of(job, scratch, context)
            : ExamResult.NOT_RUN;
        return new Section(work, report, origin, exam.picture(), Optional.of(exam));
    }

    /** The progress describes the clone's files, so it doesn't count for a file that differs in the published folder. */
    private SolutionUse withTasks(OwnBrokerLab lab, LabSnapshot work, Path sources, Path scratch) throws IOException {
        var inClone = projects.containsKey(lab) ? work : LabSnapshot.read(lab, lab.sourceRoot());
        var given = new TreeMap<>(lab.shared().record().given());
        lab.pieces().tasks().stream()
            .filter(task -> !Arrays.equals(work.sources().get(task.path()), inClone.sources().get(task.path())))
            .forEach(task -> given.remove(task.id()));
        var judge = new TaskJudge(lab, sources, given, scratch);
        if (!judge.test()) {
            throw new NotJudged("nothing was written: the task tests didn't finish. Was the computer busy or paused?");
        }
        return new SolutionUse(work, context.progress(), judge.results(), judge.asInBook());
    }

    private void write(List<Section> sections, String name) throws IOException {
        var repository = context.repository();
        var finales = new Finales(context, privacy);
        var address = CloneAddress.of(repository.root());
        var first = sections.get(0).work().lab();
        var page = new Readme(context.course(), privacy,
            labsOfApplication().contains(first.lab()) && !first.file().packageName().startsWith("minibroker"));
        var readme = page.of(sections, name, address, finales);
        var licence = Files.readAllBytes(repository.root().resolve("LICENSE"));
        for (var section : sections) {
            var lab = section.work().lab();
            section.picture().ifPresent(picture -> files.put(LabSnapshot.recordingOf(lab), picture.svg().getBytes(UTF_8)));
        }
        folder.replace(places, files, PublishedFolder.aside(repository))
            .ifPresent(saved -> context.terminal().say("The folder's older sources are saved in %s", repository.show(saved)));
        if (!folder.offer(Readme.LICENCE, licence)) {
            context.terminal().say("Your own %s was left unchanged.", Readme.LICENCE);
        }
        for (var project : projects.entrySet()) {
            project.getValue().publish(project.getKey(), folder, privacy, context);
        }
        folder.finish(page.title(), readme, sections.stream().map(section -> section.report().lab().lab()).toList());
        sections.forEach(section -> warnOfNames(section.work()));
        address.ifPresent(known -> context.terminal().say("The page links to the address you cloned the course from: %s", known));
        if (!sections.stream().allMatch(section -> section.work().isOwnBroker())) {
            finales.missing().ifPresent(end -> context.terminal()
                .say("To begin the page with the finale, run %s and publish again.", LearnerContext.type(end)));
        }
        context.terminal().say("%nReady to publish; nothing was sent anywhere. Begin with %s",
            repository.show(root.resolve(PublishedFolder.README)));
    }

    /** Sources are published as they were checked, so only the learner can remove a line such as an IDE's "Created by". */
    private void warnOfNames(LabSnapshot work) {
        var starters = work.lab().starters().texts();
        work.sources().forEach((file, content) -> privacy.warning(file, content, starters.getOrDefault(file, ""))
            .ifPresent(warning -> context.terminal().say("%s", warning)));
    }
}
