package brokerfromscratch.lab.course;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.ExerciseRun;
import brokerfromscratch.lab.marks.MarkedLayer;
import brokerfromscratch.lab.marks.OpenTodo;
import brokerfromscratch.lab.steps.LabFile;
import brokerfromscratch.lab.steps.Mistake;
import brokerfromscratch.lab.steps.YamlFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An edition of the failure tests. Each step is a bug, for which the learner writes a test and a fix.
 *
 * <pre>
 *   src                 the learner's test class, and three monitors
 *   given               what a test needs when Maven runs it
 *   answers             the bugs, our tests, our fixes, and other answers that the build judges
 *   judge/src/shipped   src as the learner gets it. Its monitors are generated from a correct one and the bugs
 *   judge/src/checks    the checks
 * </pre>
 */
public final class ExerciseLab extends CourseLab {
    private static final String OUR_TESTS = "shipping/OurAnswers.java";
    private static final String STAND_INS = "labs/failure-tests/judge/src/stand-ins";
    private static final String AT_WORK = "labs/take-it-to-work/src/main/java/shipping/";
    private static final List<String> BORROWED = List.of(AT_WORK + "Celsius.java", AT_WORK + "DeadLetters.java",
        AT_WORK + "Monitor.java", AT_WORK + "Work.java", "mini-broker/junit/src/main/java/minibroker/testing/WithCluster.java");

    ExerciseLab(Repository repository, Row row) {
        super(repository, row);
    }

    /** The bugs don't depend on each other, so a later step needs nothing filled in. */
    @Override
    public void start(Integer stepOrNull, boolean withOurs, LearnerContext context) {
        if (withOurs) {
            throw new WrongUse("--ours is for labs 31 to 38. In this lab, you can begin with any step");
        }
        libraries().require();
        var opening = new LabStart(this, context);
        opening.begin();
        opening.tell(() -> stepOrNull == null ? context.step(file(), null) : file().step(stepOrNull),
            step -> step.file() + " in " + context.repository().show(sources()));
    }

    @Override
    public CheckJob check() {
        var root = repository().root();
        var given = Stream.concat(BORROWED.stream().map(root::resolve), Stream.of(given(), root.resolve(STAND_INS)));
        return job(null, new ExerciseRun(given.map(Path::toString).toList(),
            libraries().require().stream().map(Path::toString).toList()));
    }

    @Override
    public CheckJob check(String commandOrNull, boolean debug, boolean all) {
        if (commandOrNull != null) {
            throw new WrongUse("--command is for labs 31 to 38. The checks for lab %s call your Java classes".formatted(lab()));
        }
        return check().withDebug(debug);
    }

    public ExerciseLibraries libraries() {
        return new ExerciseLibraries(repository(), home());
    }

    @Override
    public AnswerKey answerKey() {
        return new AnswerKey.OfExercise(this);
    }

    @Override
    public StarterFiles starters() {
        var texts = new TreeMap<String, String>();
        MarkedLayer.sourceFiles(finishedRoot()).forEach(file -> texts.put(MarkedLayer.name(finishedRoot(), file), text(file)));
        return new StarterFiles(this, texts);
    }

    /** Returns the starters of another clone, or ours if it has no copy of them. */
    public StarterFiles startersIn(Repository clone) {
        return in(clone).hasSolution() ? in(clone).starters() : new StarterFiles(in(clone), starters().texts());
    }

    /** True for a file that we supply, even if an imported folder has it among the learner's. */
    public boolean isGiven(String name) {
        return Files.exists(given().resolve(name));
    }

    /** Returns the starters with our fixes, and our tests beside them. */
    public Map<String, String> finished() {
        var texts = new TreeMap<>(starters().texts());
        fixes().forEach(fix -> texts.compute(folderOfPackage() + "/" + fix.file(), (_, text) -> fix.applyTo(text, fixesFile())));
        texts.put(OUR_TESTS, text(answers().resolve(OUR_TESTS)));
        return texts;
    }

    /** A fix has the form of a mistake: it replaces one text in one file. */
    private List<Mistake> fixes() {
        return List.of(YamlFile.read(fixesFile(), Mistake[].class));
    }

    private Path fixesFile() {
        return answers().resolve("fixes.yaml");
    }

    String bodyOfOurTest(int step) {
        return ourTest(step).replaceFirst("(?s).*?\\{\n", "").replaceFirst("}\n$", "");
    }

    private String ourTest(int step) {
        var method = Pattern.compile("(?m)^    @ParameterizedTest\n.*\n    void bug" + step + "\\((?s:.*?)^    }\n");
        return method.matcher(text(answers().resolve(OUR_TESTS))).results().findFirst().orElseThrow().group()
            .replaceAll("(?m)^ *// (tag|end)::.*\n", "");
    }

    private static String text(Path file) {
        return String.join("\n", OpenTodo.linesOf(file)) + "\n";
    }

    @Override
    public void showSolution(LabFile.Step step, LearnerContext context) {
        context.terminal().say("%nOur test%n%s", shown(ourTest(step.number())));
        for (var fix : fixes().stream().filter(each -> each.step() == step.number()).toList()) {
            context.terminal().say("%n%s: %s. We replace%n%s%nwith%n%s", fix.file(), fix.seen(), shown(fix.replace()),
                fix.with().isEmpty() ? "    nothing" : shown(fix.with()));
        }
    }

    private static String shown(String code) {
        return Paragraph.asWritten("    ", code.stripTrailing().stripIndent());
    }

    @Override
    public int showFailure(Terminal terminal) {
        throw new LabException("in lab %s, it's your tests that show the failures. Begin with: %s"
            .formatted(lab(), LearnerContext.type("start", lab())));
    }

    @Override
    public Path finishedForMoment() throws IOException {
        return Folders.fill(home().resolve("target/lab/finished"), finished());
    }

    @Override
    public Path learnersForMoment(Terminal terminal) {
        return sourceRoot();
    }

    @Override
    public LayerLab layerFor(String command) {
        throw new LabException("`lab %s` needs a layer of the large broker, but lab %s is about its clients. See %s"
            .formatted(command, lab(), LearnerContext.type("book", lab())));
    }

    /** Both editions have the same package, so only the name tells them apart. */
    @Override
    public boolean takes(String file, String folder, Set<String> starters) {
        return starters.contains(folder + "/" + file);
    }

    @Override
    public ExerciseLab in(Repository clone) {
        return new ExerciseLab(clone, row());
    }

    // ---- names and places ----

    @Override
    public String toString() {
        return folder();
    }

    /** Returns the address of its section, below the book's. */
    public String pageInBook() {
        return "take-it-to-work.html#" + name().replace("tests", "test");
    }

    @Override
    String project() {
        return name();
    }

    @Override
    String ideProject() {
        return "labs/%s/pom.xml as a project".formatted(libraries().areNeeded() ? name() : "take-it-to-work");
    }

    @Override
    public Path solution() {
        return answers();
    }

    @Override
    public Path answers() {
        return home().resolve("answers");
    }

    private Path given() {
        return home().resolve("given");
    }

    @Override
    public Path sourceRoot() {
        return home().resolve("src");
    }

    /** The monitors with their bugs, which the learner's tests have to find. */
    @Override
    public Path finishedRoot() {
        return home().resolve("judge/src/shipped");
    }

    @Override
    public Path programs() {
        return home().resolve("judge/src/checks");
    }

    @Override
    public Path checks() {
        return programs();
    }

    @Override
    public String packageOfChecks() {
        return folderOfPackage();
    }

    @Override
    Path chapter() {
        return home().resolve("README.adoc");
    }

    @Override
    Path yaml() {
        return home().resolve("lab.yaml");
    }
}
