package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.screen.Findings;
import brokerfromscratch.lab.screen.Line;
import brokerfromscratch.lab.screen.Page;
import brokerfromscratch.lab.screen.Window;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;

/** The part of the screen of {@code lab watch} that depends on the pace: {@link TaskView}, or else {@link StepView}. */
interface WatchView {
    List<Line> lines(Findings found, String status, Window window);

    String status(Findings found, LocalDateTime now);

    /** Says why a key has done nothing, for as long as that reason holds. */
    Optional<String> refusal(int key, Findings found, LocalDateTime now);

    /** Returns the page that a key opens, if it opens one. */
    Optional<Page> pageFor(int key, Findings found, Optional<Page> open, Window window);

    /** Receives more findings about the latest save. Returns the page that is open afterwards. */
    Optional<Page> advance(Findings before, Findings found, Optional<Page> open);

    /** Returns false while the moment could only fail. */
    boolean offersMoment(Findings found);
}
