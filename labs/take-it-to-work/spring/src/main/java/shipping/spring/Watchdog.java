package shipping.spring;

import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.kafka.event.ConsumerStoppedEvent;
import org.springframework.stereotype.Component;

/**
 * Closes the application when its listener can't go on. It leaves the exit to {@link Application#main}, because that would also
 * end the JVM of a test.
 */
@Component
class Watchdog {
    private static final Logger LOG = LoggerFactory.getLogger(Watchdog.class);

    private final ConfigurableApplicationContext application;
    private final CompletableFuture<Boolean> hasFailed = new CompletableFuture<>();

    Watchdog(ConfigurableApplicationContext application) {
        this.application = application;
    }

    // tag::watchdog[]
    @EventListener
    void onStop(ConsumerStoppedEvent event) {
        if (event.getReason() != ConsumerStoppedEvent.Reason.NORMAL) {
            fail("the listener has stopped, with the reason " + event.getReason());
        }
    }

    void fail(String reason) {
        if (hasFailed.complete(true)) {
            LOG.error("The application ends, because {}", reason);
            Thread.ofPlatform().start(application::close);          // closing waits for the listener's thread, which may be this
        }
    }
    // end::watchdog[]

    @EventListener(ContextClosedEvent.class)
    void onClose() {
        hasFailed.complete(false);
    }

    /** Waits until the application begins to close, and returns true if a failure is the cause. */
    boolean awaitFailure() {
        return hasFailed.join();
    }
}
