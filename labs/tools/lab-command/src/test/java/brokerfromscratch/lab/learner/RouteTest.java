package brokerfromscratch.lab.learner;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Milestones;
import brokerfromscratch.lab.course.Night;
import brokerfromscratch.lab.main.TypedCommand;
import brokerfromscratch.lab.tasks.FinaleAdvice;
import brokerfromscratch.lab.tasks.NextStep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A route")
class RouteTest {
    @TempDir
    private Path root;
    private SmallCourse learner;
    private Course course;

    @BeforeEach
    void open() throws IOException {
        learner = new SmallCourse(root);
        course = Course.of(learner.repository());
        for (var lab : "00 03 06 07 08 10 11 12 13 14 15 17 20 21 22 23 26 27 28 31 40 41".split(" ")) {
            learner.addLab(lab, course.lab(lab).name());
        }
    }

    @Test
    @DisplayName("is the short one for a newcomer, and leads from lab to lab, and then to its finale")
    void byDefault() {
        var order = Stream.iterate("02", lab -> lab != null, lab -> {
            finish(lab);
            return course.next(lab, learner.progress()).orElse(null);
        });

        assertThat(order).containsExactly("02", "06", "07", "13", "17", "20");
        assertThat(learner.firstScreen()).contains("6 of 6 evenings done", "-> the finale", "Next is the finale",
            "lab demo --mine --brokers 3");
        assertThat(learner.firstScreen().lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
    }

    @Test
    @DisplayName("ends when its own finale has passed after its last lab")
    void finale() {
        new Milestones(learner.progress()).finalePassed("demo --mine --brokers 3");
        finish("02", "06", "07", "13", "17", "20");
        new Milestones(learner.progress()).finalePassed("incident night");
        assertThat(learner.firstScreen()).contains("-> the finale");

        new Milestones(learner.progress()).finalePassed("demo --mine --brokers 3");
        assertThat(learner.firstScreen()).contains("done; to repeat it", "lab hand-in --publish ../my-broker")
            .doesNotContain("->", "Next is the finale");
        assertThat(learner.firstScreen().lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
    }

    @Test
    @DisplayName("and its finale are read from a file of release 5")
    void saved() throws IOException {
        learner.write(".lab/progress.json", """
            {"route": "short", "finales": ["short"], "labs": {"03": {"green": [1], "solutions": [1]}}}""");
        finish("02", "06", "07", "13", "17", "20");

        assertThat(learner.firstScreen()).contains("You are on the short route", "done; to repeat it");
    }

    @Test
    @DisplayName("does not take over somebody who is in the middle of the whole course, with the file of an earlier release")
    void wholeCourse() throws IOException {
        var done = """
            {"started": "2026-11-02T19:00:00Z", "finished": "2026-11-02T21:00:00Z", "green": [1, 2], "moment": true}""";
        learner.write(".lab/progress.json", """
            {"current": "07", "labs": {"02": %s, "03": %1$s, "06": %1$s, "07": %1$s}}""".formatted(done));

        assertThat(course.next("07", learner.progress())).contains("08");
        assertThat(learner.firstScreen()).contains("-> Consumers", "lab start 08");
    }

    @Test
    @DisplayName("is not left by looking into another lab")
    void look() {
        finish("02");
        learner.progress().started("14");
        finish("06", "07");

        assertThat(course.next("07", learner.progress())).contains("13");
    }

    @Test
    @DisplayName("is not left by a check of another lab, even if that check finishes it")
    void checkBeside() {
        finish("02");
        learner.finish("14");

        assertThat(learner.firstScreen()).contains("You are on the short route");
    }

    @Test
    @DisplayName("is not left by a green step of another lab, but by following the book to the end of that lab")
    void stepBeside() {
        finish("02");
        learner.progress().started("03");
        new Milestones(learner.progress()).checked(course.lab("03").file(), Map.of(1, true));
        assertThat(course.route(learner.progress())).isPresent();

        finish("03");

        assertThat(course.route(learner.progress())).isEmpty();
    }

    @Test
    @DisplayName("that was chosen skips what is done, and continues after a lab beside it")
    void chosen() {
        learner.progress().routeChosen("operations");
        assertThat(learner.firstScreen()).contains("the operations route", "To begin, run", "lab start 13");

        finish("13", "15", "14");
        assertThat(course.next("14", learner.progress())).contains("17");
    }

    @Test
    @DisplayName("that is chosen in the middle of another route's lab leads to its own first lab, and that lab keeps its steps")
    void chosenMidway() {
        learner.progress().routeChosen("operations");
        learner.progress().started("13");
        new Milestones(learner.progress()).checked(course.lab("13").file(), Map.of(1, true));

        assertThat(TypedCommand.in(root, "--route", "applications").exitCode()).isZero();

        assertThat(learner.firstScreen()).contains("lab start 10").doesNotContain("You are in lab 13");
        assertThat(learner.progress().lab("13").isGreen(1)).isTrue();
    }

    @Test
    @DisplayName("that is chosen again keeps the learner in its lab, even in one that follows its end")
    void chosenAgain() {
        learner.progress().routeChosen("scratch");
        for (var lab : List.of("31", "12")) {
            learner.progress().started(lab);
            assertThat(TypedCommand.in(root, "--route", "scratch").exitCode()).isZero();
            assertThat(learner.progress().current()).contains(lab);
        }
    }

    @Test
    @DisplayName("leads through a chapter without a lab, until the next lab is started")
    void chapter() {
        learner.progress().routeChosen("operations");
        assertThat(learner.firstScreen().lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
        finish("13", "15", "17");
        assertThat(learner.firstScreen()).containsSubsequence("-> 19 high-availability", "   26", "lab book 19", "lab start 26");

        learner.progress().started("26");

        assertThat(learner.firstScreen()).containsSubsequence("   19 high-availability", "-> 26");
    }

    @Test
    @DisplayName("for operations shows how far its night is, and offers the other incidents afterwards")
    void night() throws IOException {
        learner.progress().routeChosen("operations");
        finish("13", "15", "17", "26", "27", "28");
        new Night(7, 1, List.of()).save(learner.repository());
        assertThat(learner.firstScreen()).contains("-> the finale", "0 of 3 repaired; to continue", "lab incident night");

        new Milestones(learner.progress()).finalePassed("incident night");

        assertThat(learner.firstScreen()).contains("done; to repeat it", "Next is the other incidents").doesNotContain("->");
        assertThat(learner.firstScreen().lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
    }

    @Test
    @DisplayName("for operations stays finished for somebody who passed the finale of release 6")
    void finishedEarlier() throws IOException {
        learner.write(".lab/progress.json", """
            {"route": "operations", "finales": ["operations"]}""");
        finish("13", "15", "17", "26", "27", "28");

        assertThat(learner.firstScreen()).containsIgnoringWhitespaces("You have finished the operations route")
            .doesNotContain("->");
    }

    @Test
    @DisplayName("for applications begins with the clients, needs lab 41, and then leads to work and into production")
    void applications() {
        learner.progress().routeChosen("applications");
        assertThat(learner.firstScreen()).contains("lab start 10");
        assertThat(learner.firstScreen().lines()).hasSizeLessThan(24);
        finish("07", "10", "12", "20", "23", "40");
        new Milestones(learner.progress()).finalePassed("demo --mine --brokers 3");
        assertThat(learner.firstScreen()).contains("-> 41");

        finish("41");
        new Milestones(learner.progress()).finalePassed("demo --mine --brokers 3");

        assertThat(learner.firstScreen()).contains("done; to repeat it", "book take-it-to-work", "book streams-in-production");
        assertThat(learner.firstScreen().lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
    }

    @Test
    @DisplayName("for applications stays finished with the labs of release 7, before and after its new lab")
    void applicationsOfRelease7() throws IOException {
        load("release-7-applications-finished.json");
        assertThat(learner.firstScreen()).contains("6 of 6", "20 idempotence", "done; to repeat it", "lab start 41")
            .doesNotContain("->");
        assertThat(learner.firstScreen().lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
        assertThat(course.routes().get(1).isFinalePassed(learner.progress())).isTrue();

        finish("41");

        assertThat(learner.firstScreen()).contains("6 of 6", "41 everyday-streams", "done; to repeat it").doesNotContain("->");
    }

    @Test
    @DisplayName("for applications keeps each green step of release 7, even in the lab that has left it")
    void halfwayInRelease7() throws IOException {
        load("release-7-applications-halfway.json");
        assertThat(learner.firstScreen()).contains("3 of 6", "You are in lab 20-idempotence. Next is step 2");

        finish("23");

        assertThat(learner.firstScreen()).contains("4 of 6", "-> 41");
        assertThat(learner.progress().lab("20").isGreen(1)).isTrue();
    }

    @Test
    @DisplayName("names its finale as the next step, even after a lab beside it")
    void finaleAfterDetour() {
        learner.progress().routeChosen("short");
        finish("02", "06", "07", "13", "17", "20", "14");

        assertThat(learner.firstScreen()).containsIgnoringWhitespaces("-> the finale", "Next is the finale")
            .doesNotContain("Next is lab");
    }

    @Test
    @DisplayName("is not ended by a finale while a lab is open; that finale names the same next step as the first screen")
    void finaleTooEarly() {
        finish("02", "06", "07", "17", "20");
        new Milestones(learner.progress()).finalePassed("demo --mine --brokers 3");
        var context = LearnerContext.at(learner.repository(), Terminal.into(System.out));

        var advice = new FinaleAdvice(context, course.routes().get(0)).lines();

        assertThat(advice).hasSize(2).first().asString().contains("doesn't complete the short route", "lab 13");
        assertThat(learner.firstScreen()).contains(advice.get(1), "lab start 13");
    }

    @Test
    @DisplayName("from scratch leads on after its exam: to streams, high availability, Kubernetes and seven new subjects")
    void afterTheExam() throws IOException {
        passTheExam();
        assertThat(nextOffer()).endsWith("lab start 12");
        assertThat(course.recommended(learner.progress())).isEqualTo("12");

        finish("12");
        assertThat(nextOffer()).endsWith("lab start 23");
        assertThat(labAfterCurrent()).contains("23");

        finish("23");
        assertThat(nextOffer()).endsWith("lab book 19");
        assertThat(learner.firstScreen().replaceAll("\\s+", " ")).contains("word count: done").containsOnlyOnce("lab start 13")
            .containsSubsequence("Next is high availability", "After that, Kubernetes", "then the Kubernetes lab");

        learner.progress().started("26");
        assertThat(nextOffer()).endsWith("lab start 26");

        finish("26");
        assertThat(nextOffer()).endsWith("lab book production-cluster");
        assertThat(learner.firstScreen()).containsIgnoringWhitespaces("Next is a production cluster", "After that, retention");
        assertThat(course.recommended(learner.progress())).isEqualTo("03");

        finish("03");
        for (var lab : List.of("11", "13", "14", "15", "21", "22")) {
            assertThat(labAfterCurrent()).contains(lab);
            assertThat(nextOffer()).endsWith("lab start " + lab);
            assertThat(course.recommended(learner.progress())).isEqualTo(lab);
            finish(lab);
        }
        assertThat(nextOffer()).isEmpty();
        assertThat(labAfterCurrent()).isEmpty();
        assertThat(learner.firstScreen()).contains("This is the end of the course");
    }

    @Test
    @DisplayName("from scratch stays finished if labs after its exam were left out, and offers those last")
    void leftOutAfterTheExam() throws IOException {
        passTheExam();
        finish("12", "23", "26", "03", "11", "13", "15", "21");
        assertThat(learner.firstScreen()).contains("8 of 8", "done; to repeat it", "transactions: done");
        assertThat(nextOffer()).endsWith("lab start 22");

        finish("22");
        assertThat(nextOffer()).endsWith("lab start 14");
    }

    @Test
    @DisplayName("from scratch doesn't send a reader of release 15 back from lab 26 to lab 23, but offers that lab last")
    void release15AtLab26() throws IOException {
        passTheExam();
        load("release-15-at-lab-26.json");
        assertThat(nextOffer()).endsWith("lab start 26");

        finish("26");
        assertThat(nextOffer()).endsWith("lab book production-cluster");
        assertThat(course.recommended(learner.progress())).isEqualTo("03");

        finish("03", "11", "13", "14", "15", "21", "22");
        assertThat(nextOffer()).endsWith("lab start 23");
        assertThat(course.recommended(learner.progress())).isEqualTo("23");
        assertThat(learner.firstScreen()).contains("8 of 8", "done; to repeat it", "committed reads: done");

        finish("23");
        assertThat(nextOffer()).isEmpty();
        assertThat(learner.firstScreen()).contains("This is the end of the course", "lab --route");
    }

    @Test
    @DisplayName("from scratch keeps the reader's place after its exam, despite a detour or a second look at a finished lab")
    void detourAfterTheExam() throws IOException {
        passTheExam();
        load("release-15-at-lab-26.json");

        for (var lab : List.of("07", "12", "38")) {
            finish(lab);
            assertThat(nextOffer()).as("after lab %s", lab).endsWith("lab start 26");
            assertThat(course.recommended(learner.progress())).isEqualTo("26");
        }
    }

    @Test
    @DisplayName("from scratch ends its exam with one next step, which is not done already")
    void doneBeforeTheExam() throws IOException {
        finish("12", "23", "02", "06", "07", "13", "17", "20");
        new Milestones(learner.progress()).finalePassed("demo --mine --brokers 3");
        passTheExam();
        var context = LearnerContext.at(learner.repository(), Terminal.into(System.out));

        var advice = new FinaleAdvice(context, course.route(learner.progress()).orElseThrow()).lines();

        assertThat(advice).filteredOn(line -> line.startsWith("Next is")).singleElement().asString()
            .contains("high availability").endsWith("lab book 19");
    }

    @Test
    @DisplayName("makes no difference to this: the exam ends with the comparison with Kafka, and one offer to publish")
    void endOfExam() throws IOException {
        for (var route : List.of("short", "all", "scratch")) {
            learner.progress().routeChosen(route);
            assertEndOfExam();
        }
        passTheExam();
        assertEndOfExam();
        for (var lab : course.route(learner.progress()).orElseThrow().laterLabs()) {
            finish(lab);
            assertEndOfExam();
        }
    }

    private void assertEndOfExam() {
        var lines = FinaleAdvice.afterExam(LearnerContext.at(learner.repository(), Terminal.into(System.out)), true);

        assertThat(String.join(" ", lines)).contains("with Kafka", "lab book own-broker-compared").containsOnlyOnce("--publish")
            .containsIgnoringWhitespaces("repeats the checks");
    }

    @Test
    @DisplayName("of a later release is read as the whole course")
    void unknown() {
        learner.progress().routeChosen("scenic");

        assertThat(course.recommended(learner.progress())).isEqualTo("00");
    }

    private void passTheExam() throws IOException {
        learner.progress().routeChosen("scratch");
        for (var lab : course.ownBrokerLabs()) {
            learner.write("labs/31-38-own-broker/steps/" + lab.folder() + ".yaml",
                Files.readString(root.resolve("labs/02-segments/lab.yaml")).replace("\"02\"", '"' + lab.lab() + '"'));
            finish(lab.lab());
        }
        new Milestones(learner.progress()).finalePassed("check 38 --exam");
    }

    /** Returns the marked line of the first screen, which must fit into a terminal. */
    private String nextOffer() {
        var lines = learner.firstScreen().lines().toList();
        assertThat(lines).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
        return String.join("\n", lines.stream().filter(line -> line.startsWith("->")).toList());
    }

    private Optional<String> labAfterCurrent() {
        var context = LearnerContext.at(learner.repository(), Terminal.into(System.out));
        return NextStep.of(context).lab();
    }

    private void load(String sample) throws IOException {
        learner.write(".lab/progress.json", Files.readString(Path.of("src/test/resources/progress", sample)));
    }

    private void finish(String... labs) {
        for (var lab : labs) {
            learner.progress().started(lab);
            learner.finish(lab);
        }
    }
}
