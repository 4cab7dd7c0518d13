package shipping;

import static java.util.Objects.requireNonNullElse;

import brokerfromscratch.testkit.trial.ClientSettings;
import brokerfromscratch.testkit.trial.Contestant;
import brokerfromscratch.testkit.trial.FixJudge;
import brokerfromscratch.testkit.trial.Situation;
import brokerfromscratch.testkit.trial.Sleeps;
import brokerfromscratch.testkit.trial.TestJudge;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiFunction;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.util.backoff.BackOff;

/** The listeners of this edition, and the situations that a fixed one must survive. */
final class Monitors {
    private static final List<Contestant> CORRECT = List.of(
        of("a correct listener that retries", CorrectListener.class),
        of("a correct listener that stops if it can't store a dead letter", StoppingListener.class));
    private static final List<Contestant> SHIPPED = List.of(of("Listener1 and its bug", ShippedListener1.class),
        of("Listener2 and its bug", ShippedListener2.class), of("Listener3 and its bug", ShippedListener3.class));
    static final List<Contestant> YOURS = List.of(of("your Listener1", Listener1.class),
        of("your Listener2", Listener2.class), of("your Listener3", Listener3.class));
    /** All three get the same, because a fix can bring in another of the bugs. */
    private static final List<Situation> SITUATIONS = List.of(Situation.ordinary(),
        Situation.missingPermission("Fetch", "TOPIC_AUTHORIZATION_FAILED"),
        Situation.missingPermission("JoinGroup", "GROUP_AUTHORIZATION_FAILED"),
        Situation.refusedDeadLetter("c2=sensor error"), Situation.refusedDeadLetter("broken=-17"), Situation.slowService());

    private Monitors() {}

    static void judgeTest(Version version) {
        new TestJudge(version, SHIPPED.get(version.ordinal()), CORRECT).judge();
    }

    static void judgeFix(Version version, Class<?> type) throws Throwable {
        FixJudge.judge(type, YOURS.get(version.ordinal()), SITUATIONS);
    }

    private static Contestant of(String name, Class<?> listener) {
        return new Contestant(name, (clients, work) -> {
            var application = new Application(listener, properties(clients), work::process);
            application.containers().forEach(Monitors::shortenPauses);
            application.start();
            var stopped = new CountDownLatch(1);
            return new Contestant.Controls(() -> {
                try (application) {
                    stopped.await();
                }
            }, stopped::countDown, application::hasStoppedListening);
        });
    }

    /** Ten seconds are a good choice at work, but too long for a verdict. */
    private static void shortenPauses(MessageListenerContainer container) {
        if (container.getContainerProperties().getAuthExceptionRetryInterval() != null) {
            container.getContainerProperties().setAuthExceptionRetryInterval(Duration.ofMillis(10));
        }
        if (container instanceof AbstractMessageListenerContainer<?, ?> known
                && known.getCommonErrorHandler() instanceof DefaultErrorHandler handler) {
            shortenBackOff(handler);
        }
    }

    /** Reads two fields, because the handler has no getters for them. */
    @SuppressWarnings("unchecked")
    private static void shortenBackOff(DefaultErrorHandler handler) {
        var fields = new DirectFieldAccessor(handler);
        var usual = (BackOff) fields.getPropertyValue("failureTracker.backOff");
        var special = (BiFunction<Object, Exception, BackOff>) fields.getPropertyValue("userBackOffFunction");
        handler.setBackOffFunction((record, failure) -> shortened(requireNonNullElse(special.apply(record, failure), usual)));
    }

    /** Keeps the number of attempts, because {@code STOP} is negative. */
    private static BackOff shortened(BackOff backOff) {
        return () -> {
            var pauses = backOff.start();
            return () -> Sleeps.shortened(pauses.nextBackOff());
        };
    }

    /** Takes only the pauses and timeouts, and leaves all else to the listener's own properties. */
    private static Properties properties(ClientSettings clients) {
        var properties = new Properties();
        properties.put("spring.kafka.bootstrap-servers", clients.bootstrapServers());
        Map.of("consumer", clients.consumer(), "producer", clients.producer()).forEach((client, settings) ->
            settings.forEach((name, value) -> {
                if (name.toString().matches(".*\\.ms|.*metric.*")) {
                    properties.put("spring.kafka.%s.properties.%s".formatted(client, name), value.toString());
                }
            }));
        return properties;
    }
}
