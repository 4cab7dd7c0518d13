package brokerfromscratch.lab.course;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.InsideRun;
import brokerfromscratch.lab.marks.LessonRegion;
import brokerfromscratch.lab.marks.MarkedLayer;
import brokerfromscratch.lab.marks.OpenTodo;
import brokerfromscratch.lab.steps.LabFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A lab in which the learner writes parts of a finished layer. Its checks call the learner's classes, and the finished code
 * completes them.
 */
public final class LayerLab extends CourseLab {
    private static final int PROGRAM_SECONDS = 60;

    LayerLab(Repository repository, Row row) {
        super(repository, row);
    }

    /** Reads the lessons in the finished code. */
    public MarkedLayer layer() {
        return MarkedLayer.read(finishedRoot(), file(), source -> {});
    }

    @Override
    public void start(Integer stepOrNull, boolean withOurs, LearnerContext context) throws IOException {
        var file = file();
        if (withOurs) {
            throw new WrongUse("--ours is for labs 31 to 38. In other labs, our code fills the gaps automatically");
        }
        var opening = new LabStart(this, context);
        opening.begin();
        if (stepOrNull != null) {
            fillInStepsBefore(file.step(stepOrNull).number(), context);
        }
        opening.tell(step -> whereToWrite(step, context));
    }

    /** Changes only the files that have an open step before this one; in these, later steps are open again. */
    private void fillInStepsBefore(int step, LearnerContext context) throws IOException {
        var progress = context.progress().lab(lab());
        var before = file().steps().stream().map(LabFile.Step::number).filter(number -> number < step)
            .collect(Collectors.toSet());
        var layer = layer();
        var names = before.stream().filter(number -> !progress.isGreen(number))
            .flatMap(number -> layer.regionsOf(number).stream()).map(LessonRegion::file).distinct().sorted().toList();
        if (!names.isEmpty()) {
            var saved = new StarterFiles(this, FilledInSteps.fillIn(lab(), layer, before)).restore(names);
            var changed = layer.sources().stream().filter(source -> names.contains(source.file()))
                .flatMap(source -> source.regions().stream()).map(LessonRegion::step)
                .collect(Collectors.partitioningBy(before::contains, Collectors.toSet()));
            new Backup(saved, sourceRoot()).guard(() -> context.progress().given(lab(), changed.get(true), changed.get(false)));
            noteReopened(later -> !before.contains(later) && layer.regionsOf(later).stream().map(LessonRegion::file)
                .allMatch(names::contains), context.progress());
            context.terminal().say("These files now contain the finished code for the steps before step %d: %s", step,
                names.stream().map(StarterFiles::simple).collect(Collectors.joining(", ")));
            saved.ifPresent(folder -> context.terminal().say("Your previous versions are saved in %s",
                context.repository().show(folder)));
            context.terminal().say("");
        }
    }

    /** Call this after a file was reset. A step that we filled in is open again once all its files are. */
    public void noteReset(Progress progress) throws IOException {
        var layer = layer();
        var changed = starters().changed();
        noteReopened(step -> layer.regionsOf(step).stream().map(LessonRegion::file).noneMatch(changed::contains), progress);
    }

    private void noteReopened(Predicate<Integer> isOpen, Progress progress) {
        progress.reopened(lab(), file().steps().stream().map(LabFile.Step::number).filter(isOpen).collect(Collectors.toSet()));
    }

    /** Returns {@code …/Segment.java:249}, the first todo of this step. If there is none, it is the step's file and method. */
    private String whereToWrite(LabFile.Step step, LearnerContext context) {
        var todos = OpenTodo.in(sourceRoot()).stream().filter(todo -> todo.step() == step.number()).toList();
        var inFile = todos.stream().filter(todo -> todo.file().endsWith(step.file())).findFirst();
        var member = step.member() == null ? "" : ", " + step.member();
        return inFile.or(() -> todos.stream().findFirst())
            .map(todo -> context.repository().show(todo.file()) + ":" + todo.line() + more(todos))
            .orElseGet(() -> context.repository().show(fileOf(step)) + (Files.exists(fileOf(step)) ? member
                : ", but it is missing. To restore it: " + LearnerContext.type("reset", lab(), step.file())));
    }

    private static String more(List<OpenTodo> todos) {
        return switch (todos.size()) {
            case 0, 1 -> "";
            case 2 -> " (and 1 more place in this step)";
            default -> " (and %d more places in this step)".formatted(todos.size() - 1);
        };
    }

    private Path fileOf(LabFile.Step step) {
        return MarkedLayer.sourceFiles(sourceRoot()).stream().filter(file -> file.endsWith(step.file()))
            .findFirst().orElse(sources().resolve(step.file()));
    }

    @Override
    public CheckJob check() {
        return job(home().resolve("signatures.txt"), new InsideRun());
    }

    @Override
    public CheckJob check(String commandOrNull, boolean debug, boolean all) {
        var job = check();
        if (commandOrNull != null) {
            throw new WrongUse("--command is for labs 31 to 38. The checks for lab %s call your Java classes".formatted(lab()));
        }
        return job.withDebug(debug);
    }

    @Override
    public AnswerKey answerKey() {
        return new AnswerKey.OfLayer(file(), layer());
    }

    @Override
    public StarterFiles starters() {
        if (!hasSolution()) {
            throw new LabException("lab %s has no finished layer, so its files cannot be restored".formatted(folder()));
        }
        return new StarterFiles(this, layer().starters());
    }

    @Override
    public void showSolution(LabFile.Step step, LearnerContext context) {
        layer().regionsOf(step.number()).stream()
            .sorted(Comparator.comparing(region -> !region.file().endsWith("/" + step.file())))    // the file to open comes first
            .forEach(region -> show(region, context));
    }

    private static void show(LessonRegion region, LearnerContext context) {
        context.terminal().say("");
        context.terminal().say("%s, %s", StarterFiles.simple(region.file()), placeInFile(region));
        context.terminal().say("%s", region.text().stripTrailing());
    }

    private static String placeInFile(LessonRegion region) {
        if (region.isWholeMembers()) {
            return "to add";
        }
        return region.member() == null ? region.todo() : "the end of " + region.member();
    }

    @Override
    public int showFailure(Terminal terminal) throws IOException, InterruptedException {
        var breaks = file().breaks();
        if (breaks == null) {
            throw new LabException("lab " + folder() + " has no failure to show: its lab.yaml has no `breaks`");
        }
        var mistake = breaks.mistake() == null ? null : CataloguedMistake.named(this, breaks.mistake());
        terminal.say("The opening failure of lab %s, %s%s.%n", lab(), file().title(),
            mistake == null ? "" : ": the finished layer with a bug in " + mistake.mistake().file());
        return run(breaks.main(), mistake);
    }

    /** Runs a program of the lab on the finished layer, with a mistake in it. Returns the exit code. */
    public int run(String main, CataloguedMistake mistakeOrNull) throws IOException, InterruptedException {
        return withMistake(mistakeOrNull, "break-" + lab()).run(main, PROGRAM_SECONDS);
    }

    /** Compiles the programs of the lab with such a layer, into the folder {@code target/lab/name}. */
    public LabProgram withMistake(CataloguedMistake mistakeOrNull, String name) throws IOException {
        var layer = FaultyLayer.write(this, mistakeOrNull, repository().root().resolve("target/lab/layer-" + lab()));
        return LabProgram.withLayer(layer, repository(), name, programs());
    }

    @Override
    public Path finishedForMoment() {
        return finishedRoot();
    }

    @Override
    public Path learnersForMoment(Terminal terminal) throws IOException {
        var mine = LearnerCode.of(repository(), List.of(this));
        mine.requireAny();
        mine.inWords().forEach(line -> terminal.say("%s", Paragraph.indented("", line)));
        terminal.say("");
        return mine.writeTo(home().resolve(COMPLETED));
    }

    @Override
    public LayerLab layerFor(String command) {
        return this;
    }

    /** A manifest has no package, so its name decides. A program beside the checks is not the learner's. */
    @Override
    public boolean takes(String file, String folder, Set<String> starters) {
        return (folder.equals(folderOfPackage()) || folder.isEmpty() && starters.contains(folderOfPackage() + "/" + file))
            && !Files.exists(program(file.replaceAll("\\.java$|\\W", "")));
    }

    @Override
    public LayerLab in(Repository clone) {
        return new LayerLab(clone, row());
    }

    @Override
    String project() {
        return folder();
    }

    @Override
    public Path answers() {
        return solution().resolve("answers");
    }

    @Override
    public String packageOfChecks() {
        return folderOfPackage();
    }

    @Override
    public Path checks() {
        return programs();
    }

    @Override
    Path yaml() {
        return home().resolve("lab.yaml");
    }
}
