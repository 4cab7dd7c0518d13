package ownbroker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import jdk.jfr.FlightRecorder;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A force leaves no trace in a file, so the JDK's flight recorder observes it. */
@DisplayName("To survive a power loss,")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows can't force a folder")
class PowerLossTest {
    @Test
    @DisplayName("a node forces its folder and journal at its start, its folder after a vote, and its journal after a proposal")
    void forces() throws IOException {
        assumeTrue(FlightRecorder.isAvailable(), "This JVM has no flight recorder.");
        var folder = Journals.folderWith("1");
        var journal = folder.resolve("journal");
        var state = new State();
        try (var recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();

            var replication = new Replication(new Journal(folder, true), state, 3);
            new Election(Journals.settings(folder, 3)).voteFor(2);
            synchronized (state) {
                replication.propose(new byte[1]);
            }

            assertThat(forcedPaths(recording)).containsSubsequence(folder, journal, folder, journal);
        }
    }

    private static List<Path> forcedPaths(Recording recording) throws IOException {
        var file = Journals.newFolder().resolve("forces.jfr");
        recording.stop();
        recording.dump(file);
        return RecordingFile.readAllEvents(file).stream().sorted(Comparator.comparing(RecordedEvent::getStartTime))
            .map(event -> Path.of(event.getString("path"))).toList();
    }
}
