package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A picture on paper")
class PaperPicturesTest {
    @Test
    @DisplayName("keeps only the rules that can apply to it")
    void keepsItsRules() {
        var picture = "<svg class='scene'><style>%s</style><g class=\"node killed\"><text>{.5}</text></g></svg>";
        var used = ".scene text { opacity: 0.6; }\n.scene .fenced, .scene .node.killed { fill: red; }";

        assertThat(PaperPictures.withoutUnusedRules(picture.formatted(used + "\n.scene .node.cut { fill: blue; }")))
            .isEqualTo(picture.formatted(used));
    }
}
