package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.course.LabProgress;
import brokerfromscratch.lab.steps.LabFile;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;

/**
 * The file {@code hand-in.json} in a hand-in file. RESULTS.md in labs/tools/lab-command describes it.
 *
 * @param given the steps that {@code lab start --step} has filled in with the finished code
 */
record CoverSheet(int schema, String name, String lab, int edition, String version, String time, List<Integer> given) {
    static final String FILE = "hand-in.json";
    static final CoverSheet NONE = new CoverSheet(1, "", "", 0, "", "", List.of());

    CoverSheet {
        name = Objects.requireNonNullElse(name, "").strip();
        time = Objects.requireNonNullElse(time, "");
        given = given == null ? List.of() : List.copyOf(given);
    }

    static CoverSheet of(String name, LabFile lab, LabProgress progress) {
        return new CoverSheet(1, name, lab.lab(), lab.edition(), Repository.version(),
            Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(), progress.givenSteps());
    }
}
