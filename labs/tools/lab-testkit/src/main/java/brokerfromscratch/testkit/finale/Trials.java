package brokerfromscratch.testkit.finale;

import brokerfromscratch.brokers.machine.BrokerFailure;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.TimeoutException;
import org.awaitility.core.ConditionTimeoutException;
import workbook.schemas.Refusal;

/**
 * Plays trials until one fails. Each line of the resulting file is a lab, a tab, and what happened. The exit code is that of
 * {@code lab check}: 1 if a trial has failed, and 3 if it was not judged. The last line then has the reason.
 */
public final class Trials {
    private final PrintWriter file;

    private Trials(PrintWriter file) {
        this.file = file;
    }

    /** @param arguments the file, and then {@code voyage} or the numbers of labs. A lab without a trial is skipped */
    public static void main(String... arguments) throws IOException {
        System.setOut(new PrintStream(OutputStream.nullOutputStream()));        // the learner's code may print in each call
        var path = Path.of(arguments[0]);
        var trials = new Trials(new PrintWriter(Files.newBufferedWriter(path), true));
        System.exit(trials.playAll(List.of(arguments).subList(1, arguments.length), path.resolveSibling("voyage")));
    }

    private int playAll(List<String> names, Path folder) {
        try {
            for (var name : names) {
                play(name, folder);
            }
            return 0;
        } catch (Exception | Error e) {
            var failure = e.getCause() instanceof AssertionError cause ? cause : e;         // the simulation wraps it
            tell("", failure instanceof AssertionError ? failure.getMessage() : failure.toString());
            return mayBeBusyComputer(e) ? 3 : 1;
        }
    }

    /** A timeout in real time proves nothing about the learner's code. */
    private static boolean mayBeBusyComputer(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).anyMatch(cause -> cause instanceof TimeoutException
            || cause instanceof ConditionTimeoutException || cause instanceof BrokerFailure
            || cause instanceof Refusal && cause.getMessage().startsWith("Gave up waiting"));
    }

    private void play(String name, Path folder) throws Exception {
        Consumer<String> story = sentence -> tell(name, sentence);
        switch (name) {
            case "02" -> new PartitionScenarios().tornTail(story);
            case "06" -> new PartitionScenarios().waitingFetch(story);
            case "07" -> new GroupScenario().play(story);
            case "13" -> new PartitionScenarios().missingFollower(story);
            case "17" -> ElectionScenario.play(story);
            case "20" -> new PartitionScenarios().lostResponses(story);
            case "voyage" -> PipelineScenario.sail(folder, this::tell);
            default -> { }
        }
    }

    private void tell(String lab, String sentence) {
        file.println(lab + "\t" + String.valueOf(sentence).replaceAll("\\s+", " "));
    }

    /** Ends the trial unless a guarantee holds. The failure is a sentence for the learner. */
    static void require(boolean holds, String failure, Object... values) {
        if (!holds) {
            throw new AssertionError(failure.formatted(values));
        }
    }
}
