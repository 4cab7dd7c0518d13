package brokerfromscratch.testkit.trial;

import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.function.Executable;

/**
 * A kind of monitor, which a trial can start several times.
 *
 * @param name as it stands in a sentence, such as "a correct monitor that retries"
 */
public record Contestant(String name, Factory factory) {
    public interface Factory {
        /** @param story takes what the monitor does where no request shows it, as words that follow "monitor" */
        Controls create(ClientSettings settings, Work work, Consumer<String> story) throws Exception;
    }

    public interface Work {
        void process(String container, int celsius) throws IOException;
    }

    /**
     * @param run             returns after {@code stop}
     * @param hasQuitSilently true while it runs but doesn't consume, as a Spring application does whose container has stopped
     */
    public record Controls(Executable run, Runnable stop, BooleanSupplier hasQuitSilently) {
        public Controls(Executable run, Runnable stop) {
            this(run, stop, () -> false);
        }
    }
}
