package brokerfromscratch.testkit.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import brokerfromscratch.testkit.check.CheckFailure;
import brokerfromscratch.testkit.check.Expect;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import minibroker.runtime.TodoError;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A story of some steps")
class StoriesTest {
    /** A file that should hold what was appended to it; it forgets all that was not forced when power is lost. */
    private record Forgetful(boolean believesInWriting) implements SeededStory<Forgetful.Step> {
        enum Step { APPEND, FORCE, POWER_LOSS }

        @Override
        public List<Step> steps(long seed) {
            var random = new SplittableRandom(seed);
            var steps = new ArrayList<Step>();
            for (int i = 0; i < 40; i++) {
                steps.add(Step.values()[random.nextInt(10) < 6 ? 0 : random.nextInt(1, 3)]);
            }
            return steps;
        }

        @Override
        public void play(List<Step> steps, SimulatedStage stage) throws IOException {
            var disk = stage.disk();
            long promised = 0;
            disk.open("log").force();
            disk.forceDirectory("");
            for (var step : steps) {
                var file = disk.open("log");
                switch (step) {
                    case APPEND -> file.append(ByteBuffer.allocate(100_000));
                    case FORCE -> file.force();
                    case POWER_LOSS -> stage.losePower();
                }
                promised = step == Step.FORCE || step == Step.APPEND && believesInWriting ? file.size() : promised;
                Expect.expect("the file's bytes after " + promised, disk.open("log").size() >= promised)
                        .toBe(true, "It looks as if written was taken for forced.");
            }
        }
    }

    @Test
    @DisplayName("that holds under all seeds says nothing")
    void holds() {
        assertThatCode(() -> Stories.check(100, new Forgetful(false))).doesNotThrowAnyException();
    }

    @Test
    @DisplayName("that fails is told with its fewest steps, its own words, and what to type to see it")
    void fails() {
        var failure = failureOf(new Forgetful(true));

        assertThat(failure.what()).startsWith("the file's bytes after");
        assertThat(failure.suspicion()).startsWith("It looks as if written was taken for forced.")
                .contains("2 of the 40 steps of seed").contains("- APPEND\n  - POWER_LOSS").containsPattern("in a browser: file:.*seed-\\d+\\.html$");
        assertThat(failure.getStackTrace()[0].getClassName()).isEqualTo(Expect.class.getName());
    }

    @Test
    @DisplayName("that fails is told with lines for JShell, if it has any")
    void commands() {
        var story = new SeededStory<String>() {
            @Override
            public List<String> steps(long seed) {
                return List.of("a", "a");
            }

            @Override
            public void play(List<String> steps, SimulatedStage stage) {
                Expect.expect("whether a step was played", !steps.isEmpty()).toBe(false, "");
            }

            @Override
            public List<String> commands(long seed, List<String> steps) {
                return List.of("begin(" + seed + ")", "play" + steps);
            }
        };

        assertThat(failureOf(story).suspicion()).containsPattern("paste them into .*lab jshell.*:\\Rbegin\\(1\\)\\Rplay\\[a]\\R");
    }

    @Test
    @DisplayName("that fails only because of what earlier runs left in a static field has no lines for JShell")
    void staticField() {
        assertThat(catchThrowableOfType(CheckFailure.class, new Counting()::failsAfterEarlierRuns).suspicion())
            .contains("objects share some state").doesNotContain("paste");
    }

    @Test
    @DisplayName("that fails with new classes, too, keeps its lines for JShell")
    void staticFieldInOneRun() {
        assertThat(catchThrowableOfType(CheckFailure.class, new Counting()::failsInOneRun).suspicion())
            .contains("paste them").doesNotContain("objects share some state");
    }

    /** Two checks of code that counts its steps in a static field. */
    static final class Counting {
        private static int played;

        void failsAfterEarlierRuns() {
            Stories.check(100, story(10));
        }

        void failsInOneRun() {
            Stories.check(100, story(0));
        }

        private static SeededStory<String> story(int limit) {
            return new SeededStory<>() {
                @Override
                public List<String> steps(long seed) {
                    return List.of("a", "b");
                }

                @Override
                public void play(List<String> steps, SimulatedStage stage) {
                    steps.forEach(step -> Expect.expect("whether the count is low", ++played <= limit).toBe(true, ""));
                }

                @Override
                public List<String> commands(long seed, List<String> steps) {
                    return steps;
                }
            };
        }
    }

    @Test
    @DisplayName("that fails only once is told with that failure, and says that it cannot be repeated")
    void notRepeatable() {
        var story = new SeededStory<String>() {
            private int runs;

            @Override
            public List<String> steps(long seed) {
                return List.of("a");
            }

            @Override
            public void play(List<String> steps, SimulatedStage stage) {
                Expect.expect("whether this is the first run", runs++ == 0).toBe(false);
            }
        };

        assertThat(failureOf(story)).hasMessageContainingAll("whether this is the first run", "cannot be repeated");
    }

    @Test
    @DisplayName("that fails leaves a page with a lane for its disk, its steps and the broken property")
    void leavesAPage() throws IOException {
        var page = Files.readString(Path.of(URI.create(failureOf(new Forgetful(true)).suspicion().replaceAll("(?s).* in a browser: ", ""))));

        assertThat(page).contains("<li>APPEND</li>", ">disk</text>", "append log, 100000 bytes<", ">2. POWER_LOSS<",
                ">the power is lost<", "Broken: the file's bytes").doesNotContain("http://", "https://", "<script");
    }

    @Test
    @DisplayName("that meets a hole in the lab is not studied: the hole says what there is to do")
    void hole() {
        var story = new SeededStory<String>() {
            @Override
            public List<String> steps(long seed) {
                return List.of("a", "b");
            }

            @Override
            public void play(List<String> steps, SimulatedStage stage) {
                throw TodoError.todo("Lab 02, step 3: cut the tail");
            }
        };

        assertThatThrownBy(() -> Stories.check(1, story)).isInstanceOf(TodoError.class);
    }

    private static CheckFailure failureOf(SeededStory<?> story) {
        return catchThrowableOfType(CheckFailure.class, () -> Stories.check(100, story));
    }
}
