package brokerfromscratch.testkit;

import brokerfromscratch.brokers.Broker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A broker in a separate process, for tests. When this JVM ends, a shutdown hook kills all brokers that are still running.
 *
 * <p>Its methods throw unchecked exceptions, because a test has no other way to handle them than to fail.
 */
final class BrokerProcess implements RunningBroker {
    private static final int STOP_TIMEOUT_SECONDS = 20;
    private static final int LINES_SHOWN = 400;
    private static final Set<BrokerProcess> STARTED = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> STARTED.forEach(BrokerProcess::kill), "kill remaining brokers"));
    }

    /** Something that may fail because of the disk, or because the test is interrupted. */
    private interface Action<T> {
        T run() throws IOException, InterruptedException;
    }

    private final Broker broker;

    BrokerProcess(Broker broker) {
        this.broker = broker;
    }

    @Override
    public void launch() {
        STARTED.add(this);
        attempt(() -> {
            broker.launch();
            return null;
        });
    }

    @Override
    public void awaitReady() {
        attempt(broker::awaitReady);
    }

    @Override
    public boolean isAlive() {
        return broker.isRunning();
    }

    long pid() {
        return broker.pid();
    }

    String bootstrapServers() {
        return broker.bootstrapServers();
    }

    @Override
    public void kill() {
        attempt(() -> {
            broker.kill();
            return null;
        });
        STARTED.remove(this);
    }

    /** Stops the process with SIGTERM. If that has no effect, kills it and throws an exception. */
    @Override
    public void stop() {
        if (!attempt(() -> broker.stop(STOP_TIMEOUT_SECONDS))) {
            kill();
            throw new IllegalStateException("a broker did not stop after SIGTERM. Its output:\n" + lastWords());
        }
        STARTED.remove(this);
    }

    @Override
    public String lastWords() {
        return String.join("\n", attempt(() -> broker.lastWords(LINES_SHOWN)));
    }

    private static <T> T attempt(Action<T> action) {
        try {
            return action.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for a broker", e);
        }
    }
}
