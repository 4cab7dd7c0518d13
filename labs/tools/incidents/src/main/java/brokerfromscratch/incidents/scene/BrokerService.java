package brokerfromscratch.incidents.scene;

import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.metrics.Exporter;
import brokerfromscratch.brokers.metrics.Samples;
import brokerfromscratch.lab.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;

/** A broker whose server.properties belongs to the reader. */
public final class BrokerService implements Service {
    private static final int STOP_SECONDS = 20;
    private static final String PROCESS_FILE = "broker.pid";

    private final Broker broker;
    private final BooleanSupplier canBecomeReady;
    private volatile int starts;

    /** @param canBecomeReady false while too few other brokers run for a quorum; a start does not wait then */
    public BrokerService(Broker broker, BooleanSupplier canBecomeReady) throws IOException {
        this.broker = broker;
        this.canBecomeReady = canBecomeReady;
        if (broker.data().toString().contains(",")) {
            throw new LabException("log.dirs separates directories with commas, so the data cannot be in " + broker.data());
        }
        broker.keepProperties();
        settings().add("# The broker reads this file when it starts.").setAll(broker.settings().toMap());
    }

    /** Kills the brokers that an incident in this folder has left running, because it was killed itself. */
    public static void killLeftOvers(Path incidentFolder) throws IOException {
        try (var files = Files.find(incidentFolder, 2, (file, attributes) -> file.endsWith(PROCESS_FILE))) {
            for (var file : files.toList()) {
                var written = Files.readString(file);
                ProcessHandle.allProcesses().filter(process -> identity(process).equals(written)).forEach(process -> {
                    process.destroyForcibly();
                    process.onExit().join();
                });
            }
        }
    }

    /** The id alone is not enough, because a later process can have the same one. */
    private static String identity(ProcessHandle process) {
        return process.pid() + " " + process.info().startInstant().map(Object::toString).orElseGet(() -> "" + System.nanoTime());
    }

    Samples metrics(Exporter exporter) {
        try {
            return isRunning() ? exporter.read(broker) : Samples.NONE;
        } catch (IOException stillStarting) {
            return Samples.NONE;
        }
    }

    public Path folder() {
        return broker.properties().getParent();
    }

    @Override
    public String name() {
        return folder().getFileName().toString();
    }

    @Override
    public SettingsFile settings() {
        return new SettingsFile(broker.properties());
    }

    @Override
    public Path log() {
        return broker.log();
    }

    @Override
    public boolean isRunning() {
        return broker.isRunning();
    }

    @Override
    public int starts() {
        return starts;
    }

    @Override
    public synchronized void start() throws IOException {
        if (!isRunning()) {
            launch();
            if (canBecomeReady.getAsBoolean()) {
                broker.awaitReady();
            }
        }
    }

    /** Starts brokers at the same time, because each is ready only when it has found another one. */
    static void startTogether(List<BrokerService> brokers) throws IOException {
        for (var service : brokers) {
            service.launch();
        }
        for (var service : brokers) {
            service.broker.awaitReady();
        }
    }

    private void launch() throws IOException {
        starts++;
        broker.launch();
        noteProcess(folder(), broker.pid());
    }

    /** Leaves a note in the folder of a service, for {@link #killLeftOvers}. */
    static void noteProcess(Path folder, long pid) throws IOException {
        Files.writeString(folder.resolve(PROCESS_FILE), ProcessHandle.of(pid).map(BrokerService::identity).orElse(""));
    }

    @Override
    public synchronized void stop() throws InterruptedException {
        if (isRunning() && !broker.stop(STOP_SECONDS)) {
            broker.kill();
        }
    }

    /** Ends it without handing over its partitions, because the whole cluster ends. */
    void end() throws InterruptedException {
        broker.kill();
        broker.stopForGood();                    // in case another thread is just starting it
    }
}
