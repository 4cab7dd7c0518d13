package brokerfromscratch.brokers;

import java.io.IOException;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import minibroker.BrokerConfig;
import minibroker.EmbeddedBroker;

/** mini-broker in a thread of this JVM, with real sockets and files. In a lab, it has the learner's classes. */
public final class ThreadNode implements Node {
    private static final int START_ATTEMPTS = 3;

    private final Path folder;
    private final IntFunction<NodeSettings> settings;
    private volatile EmbeddedBroker broker;                     // null while it is down
    private volatile int lastPort;

    /** The parameters are those of {@link Node.Kind#create}. */
    public ThreadNode(Path folder, IntFunction<NodeSettings> settings) {
        this.folder = folder;
        this.settings = settings;
    }

    @Override
    public void launch() throws IOException {
        Files.createDirectories(data());
        broker = EmbeddedBroker.launch(BrokerConfig.of(settings.apply(lastPort).data(data()).toMap()));
    }

    /** Another program can take a free port before the broker has opened it. Then this asks for the settings again. */
    @Override
    public void awaitReady() throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                broker.awaitReady();
                lastPort = broker.port();
                return;
            } catch (IOException e) {
                kill();
                var causes = Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause);
                if (attempt == START_ATTEMPTS || causes.noneMatch(BindException.class::isInstance)) {
                    throw e;
                }
                launch();
            }
        }
    }

    @Override
    public boolean isRunning() {
        return broker != null;
    }

    @Override
    public boolean hasFailed() {
        var started = broker;
        return started != null && started.hasEnded();
    }

    @Override
    public int port() {
        var running = broker;
        return running == null ? lastPort : running.port();
    }

    @Override
    public Path data() {
        return folder.resolve("data");
    }

    @Override
    public void kill() {
        end(EmbeddedBroker::kill);
    }

    @Override
    public void stop() {
        end(EmbeddedBroker::close);
    }

    private void end(Consumer<EmbeddedBroker> how) {
        if (broker != null) {
            how.accept(broker);
            broker = null;
        }
    }

    @Override
    public void pause() {
        broker.pause();
    }

    @Override
    public void resume() {
        broker.resume();
    }

    @Override
    public Map<String, Map<String, Number>> metrics() {
        var running = broker;
        return running == null || running.port() == 0 ? Map.of() : running.metrics();
    }
}
