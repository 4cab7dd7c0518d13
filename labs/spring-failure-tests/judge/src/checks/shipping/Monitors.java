package shipping;

import static java.util.Objects.requireNonNullElse;

import brokerfromscratch.testkit.trial.ClientSettings;
import brokerfromscratch.testkit.trial.Contestant;
import brokerfromscratch.testkit.trial.FixJudge;
import brokerfromscratch.testkit.trial.Outages;
import brokerfromscratch.testkit.trial.Situation;
import brokerfromscratch.testkit.trial.TestJudge;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.listener.RetryListener;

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
    private static final List<Situation> SITUATIONS = Stream.of(
        List.of(Situation.ordinary(), Situation.missingPermission("Fetch", "TOPIC_AUTHORIZATION_FAILED"),
            Situation.missingPermission("JoinGroup", "GROUP_AUTHORIZATION_FAILED"), Situation.slowService()),
        Outages.ofDeadLetters(), Outages.ofWork(), List.of(Situation.seriousError("OffsetCommit")))
        .flatMap(List::stream).toList();

    private Monitors() {}

    static void judgeTest(Version version) {
        new TestJudge(version, SHIPPED.get(version.ordinal()), CORRECT).judge();
    }

    static void judgeFix(Version version, Class<?> type) throws Throwable {
        FixJudge.judge(type, YOURS.get(version.ordinal()), SITUATIONS);
    }

    private static Contestant of(String name, Class<?> listener) {
        return new Contestant(name, (clients, work, story) -> {
            var application = new Application(listener, properties(clients), work::process);
            application.containers().forEach(container -> tellRecoveries(container, story));
            application.start();
            var stopped = new CountDownLatch(1);
            return new Contestant.Controls(() -> {
                try (application) {
                    stopped.await();
                }
            }, stopped::countDown, application::hasStoppedListening);
        });
    }

    /** Otherwise, a reading that the error handler loses would seem to be lost by the listener's method. */
    @SuppressWarnings("unchecked")
    private static void tellRecoveries(MessageListenerContainer container, Consumer<String> story) {
        if (container instanceof AbstractMessageListenerContainer<?, ?> known
                && known.getCommonErrorHandler() instanceof DefaultErrorHandler handler) {
            var fields = new DirectFieldAccessor(handler);                  // it has no getter for its listeners
            var own = (List<RetryListener>) fields.getPropertyValue("failureTracker.retryListeners");
            handler.setRetryListeners(Stream.concat(own.stream().filter(each -> !(each instanceof Recoveries)),
                Stream.of(new Recoveries(story))).toArray(RetryListener[]::new));
        }
    }

    private record Recoveries(Consumer<String> story) implements RetryListener {
        @Override
        public void failedDelivery(ConsumerRecord<?, ?> record, Exception failure, int attempt) {}

        @Override
        public void recovered(ConsumerRecord<?, ?> record, Exception failure) {
            story.accept("has thrown %s for %s=%s; the error handler's recoverer takes over, and returns".formatted(
                requireNonNullElse(failure.getCause(), failure).getClass().getSimpleName(), record.key(), record.value()));
        }
    }

    /** Takes only the pauses, timeouts and retries, and leaves all else to the listener's own properties. */
    private static Properties properties(ClientSettings clients) {
        var properties = new Properties();
        properties.put("spring.kafka.bootstrap-servers", clients.bootstrapServers());
        Map.of("consumer", clients.consumer(), "producer", clients.producer()).forEach((client, settings) ->
            settings.forEach((name, value) -> {
                if (name.toString().matches(".*\\.ms|.*metric.*|retries")) {
                    properties.put("spring.kafka.%s.properties.%s".formatted(client, name), value.toString());
                }
            }));
        return properties;
    }
}
