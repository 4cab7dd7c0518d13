package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ClusterTest;
import brokerfromscratch.testkit.PublicProtocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("In the workshops")
class WorkshopDaysTest {
    private static final Path ROOT = Path.of(System.getProperty("book.root")).toAbsolutePath().normalize();
    private static final Pattern EXERCISE = Pattern.compile("chapter (\\d\\d), \"(.+?)\"");

    @ParameterizedTest
    @ValueSource(strings = {"applications", "first-service", "first-service-spring", "operations", "scratch", "scratch-2",
        "scratch-3"})
    @DisplayName("nobody works for more than 90 minutes without a break")
    void breaks(String day) {
        var minutes = 0;
        for (var part : Workshop.read(ROOT, day, new Problems()).orElseThrow().parts()) {
            minutes = part.isBreak() ? 0 : minutes + part.minutes();
            assertThat(minutes).as(part.title()).isLessThanOrEqualTo(90);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"applications", "first-service", "first-service-spring", "operations", "scratch", "scratch-2",
        "scratch-3"})
    @DisplayName("each part begins at a round time, and ends when the next one begins")
    void roundTimes(String day) {
        var workshop = Workshop.read(ROOT, day, new Problems()).orElseThrow();
        for (int i = 0; i < workshop.parts().size(); i++) {
            assertThat(workshop.startOf(i).getMinute() % 5).isZero();
            assertThat(workshop.startOf(i).plusMinutes(workshop.roundedMinutesOf(i))).isEqualTo(workshop.startOf(i + 1));
        }
    }

    @ParameterizedTest
    @CsvSource({"storage, short", "clusters, short", "day-1, short", "day-2, short", "applications, applications",
        "first-service, applications", "operations, operations"})
    @DisplayName("a class on the large broker chooses its own route before it starts a lab, so that it isn't told to leave")
    void route(String day, String route) {
        var beforeFirstLab = Workshop.read(ROOT, day, new Problems()).orElseThrow().slides().stream()
            .takeWhile(slide -> !slide.id().startsWith("step-") && !slide.source().contains("./lab start"))
            .map(slide -> slide.source().replaceFirst("(?s)\\[\\.notes].*", ""));

        assertThat(beforeFirstLab).filteredOn(shown -> shown.contains("--route")).singleElement().asString()
            .contains("`./lab --route " + route + "`");
    }

    @Test
    @DisplayName("the day for a first service takes its morning from the day for developers, without the totals of step 3")
    void sharedMorning() {
        var morning = slidesOf(morningOf("first-service"));

        assertThat(slidesOf(morningOf("applications"))).containsSubsequence(morning);
        assertThat(morning).map(Deck.Slide::id).contains("step-1", "step-2").doesNotContain("totals");
    }

    @Test
    @DisplayName("its Spring edition shows the container, the ack modes and the error handler directly after lab 10")
    void springEdition() {
        var morning = morningOf("first-service-spring");

        assertThat(morning.get(morning.size() - 2).slides()).map(Deck.Slide::id).contains("step-2");
        assertThat(morning.getLast().slides()).map(Deck.Slide::id).contains("container", "ack-modes", "error-handler");
        assertThat(morning.getLast().minutes()).isEqualTo(15);
    }

    @ParameterizedTest
    @ValueSource(strings = {"first-service", "first-service-spring"})
    @DisplayName("the three bugs get 30, 30 and 25 minutes of work")
    void bugs(String day) {
        assertThat(Workshop.read(ROOT, day, new Problems()).orElseThrow().slides())
            .filteredOn(slide -> slide.id().startsWith("bug-")).map(Deck.Slide::work).containsExactly(30, 30, 25);
    }

    @Test
    @DisplayName("each homework exercise is in the book under the quoted heading, and starts its own cluster")
    void homework() throws IOException {
        var exercises = EXERCISE.matcher(Files.readString(ROOT.resolve("slides/workshops/operators.adoc"))).results();

        assertThat(exercises).isNotEmpty().allSatisfy(exercise -> assertThat(sectionsOf(exercise.group(1)))
            .filteredOn(section -> section.startsWith("Exercise: " + exercise.group(2)))
            .singleElement().asString().contains("./lab run --brokers 3"));
    }

    @Nested
    @Tag("long")
    @PublicProtocol
    @ClusterTest(settings = {"group.initial.rebalance.delay.ms=0", "offsets.topic.num.partitions=1"})
    @DisplayName("the whole consumer")
    class WholeConsumer {
        @Test
        @DisplayName("runs with the command in its slide's notes, and prints a reading that was sent earlier")
        void prints(Cluster cluster, Clients clients) throws Exception {
            clients.createTopic("readings", 1);
            clients.producer().send(new ProducerRecord<>("readings", "c7", "-18")).get();
            var command = Processes.java("-cp", "mini-broker/target/mini-broker.jar", "slides/workshops/PrintReadings.java",
                cluster.bootstrapServers());

            try (var program = new RunningCommand(command, ROOT)) {
                assertThat(program.awaitLine("c7", 120).strip()).isEqualTo("c7 = -18");
            }
        }
    }

    private static List<Workshop.Part> morningOf(String day) {
        return Workshop.read(ROOT, day, new Problems()).orElseThrow().parts().stream()
            .takeWhile(part -> !part.title().equals("Lunch")).toList();
    }

    private static List<Deck.Slide> slidesOf(List<Workshop.Part> parts) {
        return parts.stream().flatMap(part -> part.slides().stream()).toList();
    }

    private static String[] sectionsOf(String number) throws IOException {
        var chapter = Sources.of(ROOT).pages().stream()
            .filter(page -> Sources.slashes(page).startsWith("book/chapters/" + number)).findFirst().orElseThrow();
        return Sources.written(ROOT.resolve(chapter)).split("(?m)^=+ ");
    }
}
