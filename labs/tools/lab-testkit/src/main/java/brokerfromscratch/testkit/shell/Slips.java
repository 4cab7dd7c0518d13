package brokerfromscratch.testkit.shell;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;

/**
 * Shortens the stack trace of a slip, such as a wrong name, to the lines that were typed. An exception from the broker's classes
 * keeps its frames, because the learner may have written them.
 */
public final class Slips {
    private static final String SNIPPETS = "REPL.";
    private static final List<String> TOOLS =
        List.of("brokerfromscratch.", "minibroker.testing.", "org.apache.kafka.", "java.", "jdk.", "sun.", SNIPPETS);
    private static final List<Class<?>> KINDS = List.of(IllegalArgumentException.class, IllegalStateException.class,
        KafkaException.class, IOException.class, AssertionError.class);

    private Slips() {}

    /** Returns the same exception. Outside JShell, it keeps its frames. */
    public static <E extends Throwable> E shorten(E thrown) {
        var typed = Stream.of(new Throwable().getStackTrace()).filter(frame -> frame.getClassName().startsWith(SNIPPETS))
            .toArray(StackTraceElement[]::new);
        var chain = Stream.<Throwable>iterate(thrown, Objects::nonNull, Throwable::getCause).toList();
        if (typed.length > 0 && isSlip(chain)) {
            chain.stream().filter(each -> each.getStackTrace().length > 0).forEach(each -> each.setStackTrace(typed));
        }
        return thrown;
    }

    private static boolean isSlip(List<Throwable> chain) {
        var isWrongSetting = chain.stream().anyMatch(ConfigException.class::isInstance);
        var isFromTools = chain.stream().flatMap(each -> Stream.of(each.getStackTrace()))
            .allMatch(frame -> TOOLS.stream().anyMatch(frame.getClassName()::startsWith));
        return isWrongSetting || isFromTools && KINDS.stream().anyMatch(kind -> kind.isInstance(chain.get(0)));
    }
}
