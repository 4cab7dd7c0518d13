package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A sequence diagram in a page")
class DiagramsTest {
    @Test
    @DisplayName("loses its fixed size, and keeps the style of its first lifeline")
    void keepsItsFirstLifeline() {
        var svg = "<svg data-diagram-type='SEQUENCE' preserveAspectRatio='none' viewBox='0 0 300 200'>"
            + "<rect height='150' width='8'/><line style='stroke:#020202;'/></svg>";

        assertThat(Diagrams.inTheColoursOfThePage(svg))
            .contains("<rect height='150' width='8'/><line style='stroke:var(--pic-line);'/>")
            .doesNotContain("preserveAspectRatio");
    }
}
