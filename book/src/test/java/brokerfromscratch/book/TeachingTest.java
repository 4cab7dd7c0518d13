package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.pieces.Pieces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Command;

@DisplayName("The page for instructors")
class TeachingTest {
    private static final Path ROOT = Path.of(System.getProperty("book.root")).toAbsolutePath().normalize();
    private static final Path PAGE = ROOT.resolve("book/teaching.adoc");
    private static final Pattern COMMAND = Pattern.compile("`\\./lab ([a-z][a-z-]*)\\b([^`]*)`");

    @Test
    @DisplayName("names commands that the lab command knows")
    void commands() throws Exception {
        var known = Arrays.stream(Class.forName("brokerfromscratch.lab.main.Lab").getAnnotation(Command.class).subcommands())
            .map(command -> command.getAnnotation(Command.class)).map(Command::name).toList();

        assertThat(COMMAND.matcher(Files.readString(PAGE)).results().map(command -> command.group(1)).distinct())
            .hasSizeGreaterThan(10).isSubsetOf(known);
    }

    @Test
    @DisplayName("opens with a table that leads to each format, and recommends two")
    void formats() throws IOException {
        var page = Files.readString(PAGE);
        var table = page.split("\\|===")[1];
        var formats = Pattern.compile("\\[#([\\w-]+)]\n== ").matcher(page.split("\\[\\[offline]]")[0]).results()
            .map(heading -> heading.group(1)).filter(id -> !id.equals("choose")).toList();

        assertThat(formats).hasSizeGreaterThan(9).allSatisfy(id -> assertThat(table).contains("<<" + id + ","));
        assertThat(table.lines().filter(row -> row.startsWith("|*Recommended:*"))).hasSize(2);
    }

    @Test
    @DisplayName("asks three questions at the end of each lab")
    void debriefs() throws IOException {
        var page = Files.readString(PAGE.resolveSibling("mistakes-and-questions.adoc"));
        var labs = Sources.of(ROOT).course().chapters().stream().map(chapter -> chapter.folder())
            .filter(folder -> Files.exists(LabSteps.yaml(ROOT, folder))).map(folder -> folder.substring(0, 2));
        for (var lab : labs.toList()) {
            var questions = page.split("\\[\\[debrief-" + lab + "]]")[1].split("\\[\\[")[0];
            assertThat(questions.lines().filter(line -> line.startsWith(". "))).as(lab).hasSize(3);
        }
    }

    @Test
    @DisplayName("lists every wrong answer of every lab once, the small broker's under their tasks")
    void mistakes() throws IOException {
        var small = TypicalMistakes.lines(ROOT, true);
        var rows = Stream.concat(small.stream(), TypicalMistakes.lines(ROOT, false).stream());

        try (var files = Files.find(ROOT.resolve("solutions"), 5, (file, any) -> file.getParent().endsWith("mistakes"))) {
            assertThat(rows.filter(line -> line.startsWith("|pass:")).count())
                .isEqualTo(files.filter(file -> file.toString().endsWith(".yaml")).count());
        }
        assertThat(String.join("\n", small)).containsSubsequence("`voteFor`", "asks again is refused", "`hasMajority`");
    }

    @Test
    @DisplayName("has a week for each lab of the small broker with its tasks, and then for the three subjects")
    void weeks() throws IOException {
        var rows = Files.readString(PAGE).split("\\[#weekly]")[1].split("\\|===")[1].lines()
            .filter(line -> line.matches("\\|\\d.*")).toList();

        assertThat(rows).map(row -> row.split(" \\|")[1].substring(0, 2))
            .containsExactly("31", "32", "33", "34", "35", "36", "37", "38", "12", "19", "26");
        assertThat(Pieces.read(ROOT.resolve(SmallBrokerMacro.MODULE)).tasks())
            .allSatisfy(task -> assertThat(rows.get(task.lab() - 31)).contains("`" + task.task().method() + "`"));
    }
}
