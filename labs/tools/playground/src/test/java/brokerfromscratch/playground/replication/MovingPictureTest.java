package brokerfromscratch.playground.replication;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.playground.game.Solution;
import brokerfromscratch.recording.MovingPicture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The moving picture in the README")
@Tag("long")
class MovingPictureTest {
    private static final Path FILE = Path.of("first-kill.svg");

    @Test
    @DisplayName("shows today's solution of the first challenge")
    void isCurrent() throws IOException {
        var challenge = ClusterChallenges.ALL.get(0);
        var picture = MovingPicture.of(challenge.goal(), Solution.of(challenge).recording().runs().get(0));
        if (System.getProperty("pages.update") != null) {
            Files.writeString(FILE, picture);
        }

        assertThat(FILE).as("labs/tools/playground/%s is stale; run: mvn verify -Pgenerate", FILE)
            .usingCharset(UTF_8).hasContent(picture);
    }
}
