package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.course.CourseLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The outline of the book")
class CourseTest {
    private static final Path ROOT = Path.of(System.getProperty("book.root")).toAbsolutePath().normalize();
    private static final Pattern REQUIREMENTS = Pattern.compile("must\n\n(\\. (?:[^/\n].*\n)+)");

    @Test
    @DisplayName("has the parts and chapters that `lab` lists, in the same order")
    void sameAsTheLabs() throws IOException {
        var outline = Course.read(ROOT.resolve("book/outline.adoc"));
        var labs = brokerfromscratch.lab.course.Course.of(new Repository(ROOT));

        assertThat(outline.parts()).extracting(Course.Part::title)
            .isEqualTo(labs.parts().stream().map(part -> part.title()).toList());
        assertThat(outline.chapters()).extracting(Course.Chapter::folder)
            .isEqualTo(labs.parts().stream().flatMap(part -> part.labs().stream()).map(CourseLab::folder).toList());
    }

    @Test
    @DisplayName("calls each chapter by its title")
    void titles() throws IOException {
        var sources = Sources.of(ROOT);
        var links = sources.course().chapters().stream().map(chapter -> "chapters/" + chapter.folder() + ".adoc")
            .map(file -> file + "[" + sources.titleOf(Path.of("book", file)) + "]::").toList();

        assertThat(Files.readString(ROOT.resolve(Sources.OUTLINE))).contains(links);
    }

    @Test
    @DisplayName("has its ending directly after the part on production")
    void endsInProduction() throws IOException {
        assertThat(Sources.of(ROOT).pages()).map(Sources::slashes).doesNotHaveDuplicates()
            .containsSequence("book/parts/vii-questions.adoc", "book/take-it-to-work.adoc", "book/streams-in-production.adoc",
                "book/parts/ix-opening.adoc");
    }

    @Test
    @DisplayName("leads to chapters whose requirements have at most 30 words each")
    void shortRequirements() throws IOException {
        var requirements = new ArrayList<String>();
        for (var chapter : Course.read(ROOT.resolve("book/outline.adoc")).chapters()) {
            var text = Files.readString(ROOT.resolve("book/chapters/" + chapter.folder() + ".adoc")).replace("\r", "");
            REQUIREMENTS.matcher(text).results()
                .forEach(list -> requirements.addAll(List.of(list.group(1).substring(2).split("\n\\. "))));
        }

        assertThat(requirements).hasSizeGreaterThan(300)
            .allSatisfy(requirement -> assertThat(requirement.split("\\s+")).hasSizeLessThanOrEqualTo(30));
    }
}
