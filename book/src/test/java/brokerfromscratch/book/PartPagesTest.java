package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A part of the course")
class PartPagesTest {
    @Test
    @DisplayName("has its opening page before its chapters, and its questions after them")
    void order() {
        var part = new Course.Part("iv", "A cluster", List.of(new Course.Chapter("13", "replication", "You copy.")));

        assertThat(Sources.pagesOf(part).map(Sources::slashes)).containsExactly("book/parts/iv-opening.adoc",
            "book/chapters/13-replication.adoc", "labs/13-replication/README.adoc", "book/parts/iv-questions.adoc");
    }

    @Test
    @DisplayName("is marked in the map, but not the parts whose numerals contain its own")
    void map() {
        var map = "<rect class=\"box\" data-parts=\"i viii\"/><rect class=\"ghost\" data-parts=\"ii iv\"/>";

        assertThat(Pictures.marked(map, "i")).isEqualTo("<rect class=\"marked\"/><rect class=\"ghost\"/>");
    }
}
