package brokerfromscratch.recording;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.recording.Recording.Run;
import brokerfromscratch.recording.Recording.Step;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A moving picture")
class MovingPictureTest {
    private static final Scene TALL = new Scene() {
        @Override
        public List<String> facts() {
            return List.of();
        }

        @Override
        public String svg(Scene before) {
            return new Markup().scene(400, "").raw("</svg>").toString();
        }
    };

    @Test
    @DisplayName("has room for its scenes, and a layer for each step that is no question")
    void layers() {
        var steps = List.of(new Step(TALL, "`a` < b", List.of(), false),
            new Step(TALL, "Why?", List.of(Choice.right("So", "It is.")), false), new Step(TALL, "Done.", List.of(), false));

        assertThat(MovingPicture.of("x & y", new Run("", steps))).contains("height='428'", "x &amp; y", "<tspan>a</tspan> &lt; b")
            .contains("show1", "Done.").doesNotContain("Why?", "show2", "<script");
    }
}
