package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A checklist")
class ChecklistTest {
    @Test
    @DisplayName("has boxes that the reader can tick on the site, each labelled by its line")
    void boxes() {
        assertThat(Accessibility.corrected("<p>&#10063; Set\n<code>acks</code>.</p><p>Why?</p>"))
            .isEqualTo("<p><label><input type=\"checkbox\">Set\n<code>acks</code>.</label></p><p>Why?</p>");
    }

    @Test
    @DisplayName("loses its links into the book in a slide's notes, but keeps their text and all other links")
    void inNotes() {
        var slide = "<a href=\"#/next\">on</a><aside class=\"notes\">%s <a href=\"https://kafka.apache.org\">Kafka</a></aside>";
        var links = "<a href=\"#/minimum\">two</a> <a href=\"../runbooks.html\">copies</a>";

        assertThat(Decks.withoutBookLinksInNotes(slide.formatted(links))).isEqualTo(slide.formatted("two copies"));
    }
}
