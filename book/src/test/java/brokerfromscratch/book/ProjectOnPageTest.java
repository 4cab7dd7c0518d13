package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.Task;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The project on which a chapter's examples are tested")
class ProjectOnPageTest {
    private static final Path ROOT = Path.of(System.getProperty("book.root")).toAbsolutePath().normalize();

    @Test
    @DisplayName("has the next stubs in a step without a task, and an answer for each task above")
    void stubs() throws IOException {
        var project = chapter("36-own-election");

        assertThat(stubsAt("[#step-1]", project)).containsExactly("checkTimer", "voteFor");
        assertThat(stubsAt("answer::check-timer[]", project)).containsExactly("voteFor");
        assertThat(stubsAt("answer::vote[]", project)).isEmpty();
        assertThat(stubsAt("[#step-3]", project)).containsExactly("hasMajority");
    }

    @Test
    @DisplayName("has the rest of the lab after its last task, but in a guided way only what was typed")
    void paces() throws IOException {
        var project = chapter("37-own-replication");
        var typed = project.pieces().named(37, "disconnect");

        assertThat(project.at(lineOf("[#step-2]", project))).isEqualTo(project.pieces().programAfter(38, 0));
        assertThat(project.at(lineOf("piece::disconnect[]", project))).isEqualTo(project.pieces().programAfter(typed));
    }

    private static ProjectOnPage chapter(String name) throws IOException {
        return ProjectOnPage.read(ROOT, Path.of("book", "chapters", name + ".adoc"));
    }

    private static List<String> stubsAt(String text, ProjectOnPage project) {
        var code = String.join("\n", project.at(lineOf(text, project)).values());
        return project.pieces().tasks().stream().map(Piece::task).filter(task -> task.isOpenIn(code)).map(Task::method)
            .toList();
    }

    private static int lineOf(String text, ProjectOnPage project) {
        assertThat(project.lines()).contains(text);
        return project.lines().indexOf(text) + 1;
    }
}
