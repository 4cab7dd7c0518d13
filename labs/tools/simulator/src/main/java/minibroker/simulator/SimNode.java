package minibroker.simulator;

import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import minibroker.runtime.Environment;
import minibroker.runtime.EventLoop;

/**
 * A machine with a name, a clock, a disk that survives crashes, and at most one running process. Each boot creates a new
 * event loop and new connections on the same disk.
 */
public final class SimNode {
    private final Simulation simulation;
    private final String name;
    private final InetAddress address;
    private final SplittableRandom random;
    private final SimClock clock;
    private final SimDisk disk;
    private final List<SimDisk> disks = new ArrayList<>();          // the first one, too
    private Consumer<UncheckedIOException> onExit = why -> {
        throw why;
    };
    private SimProcess process;          // null if the node is switched off

    SimNode(Simulation simulation, String name, int number, SplittableRandom random) {
        this.simulation = simulation;
        this.name = name;
        this.address = addressOf(name, number);
        this.random = random;
        this.clock = new SimClock(simulation);
        this.disk = new SimDisk(name, random.split(), simulation.trace(), clock::wallMs);
        this.disks.add(disk);
    }

    private static InetAddress addressOf(String name, int number) {
        try {
            return InetAddress.getByAddress(name, new byte[] {10, 0, (byte) (number >> 8), (byte) number});   // needs no DNS
        } catch (UnknownHostException e) {
            throw new UncheckedIOException("four bytes are always a valid address", e);
        }
    }

    public String name() {
        return name;
    }

    public SimDisk disk() {
        return disk;
    }

    /** Gives this machine a further disk, which is killed and loses its power together with the others. */
    public SimDisk addDisk() {
        disks.add(new SimDisk(name + ", number " + (disks.size() + 1), random.split(), simulation.trace(), clock::wallMs));
        return disks.get(disks.size() - 1);
    }

    /** Returns all disks, beginning with {@link #disk}. */
    public List<SimDisk> disks() {
        return List.copyOf(disks);
    }

    /** Returns the address under which other nodes reach {@code port} of this one. */
    public InetSocketAddress address(int port) {
        return new InetSocketAddress(address, port);
    }

    public boolean isUp() {
        return process != null;
    }

    /** Returns the environment of the running process. */
    public Environment env() {
        return running().env();
    }

    /** Returns the event loop of the running process. Outside its events, only {@link EventLoop#submit} may be called. */
    public EventLoop loop() {
        return running().loop();
    }

    /** Sets by how much this machine's time of day is wrong. Durations do not change. */
    public void skewClockMs(long skewMs) {
        clock.skewMs(skewMs);
    }

    /** Starts a process. {@code starter} creates a broker or a client with {@link #env} and {@link #loop}. */
    public void boot(Consumer<SimNode> starter) {
        if (isUp()) {
            throw new IllegalStateException(name + " is already running");
        }
        simulation.trace().add(name, "boot", "", 0, 0);
        disks.forEach(SimDisk::plugIn);
        process = new SimProcess(simulation, this, clock, random.split());
        simulation.runOrFail(() -> running().perform(() -> starter.accept(this)));
    }

    /** Ends the process like SIGKILL. Its connections are closed, but what it has written stays on disk. */
    public void kill() {
        if (isUp()) {
            simulation.trace().add(name, "kill", "", 0, 0);
            disks.forEach(SimDisk::kill);
            simulation.network().processDied(end());
        }
    }

    /**
     * Lets an {@link UncheckedIOException} end only the process, as it ends a real broker, and then calls {@code listener}.
     * Otherwise it ends the simulation.
     */
    public void onExit(Consumer<UncheckedIOException> listener) {
        onExit = why -> {
            kill();
            listener.accept(why);
        };
    }

    /** Lets the process stand still, like SIGSTOP or a long garbage collection. Its connections stay open. */
    public void pause(long virtualMs) {
        simulation.trace().add(name, "pause", "", virtualMs, 0);
        running().pause(TimeUnit.MILLISECONDS.toNanos(virtualMs));
    }

    /** Ends a pause early, like SIGCONT. */
    public void resume() {
        simulation.trace().add(name, "resume", "", 0, 0);
        simulation.schedule(0, running()::resume);
    }

    /** Switches the machine off without warning. Peers are not told, and data that was not forced may be lost. */
    public void losePower() {
        if (isUp()) {
            simulation.trace().add(name, "power", "lost", 0, 0);
            disks.forEach(SimDisk::losePower);
            simulation.network().powerFailed(end());
        }
    }

    /**
     * Kills the process instead of its {@code n}-th changing disk operation from now (1 is the next), in the middle of a
     * turn.
     */
    public void killAtDiskOperation(long n) {
        disk.crashAt(n, this::kill);
    }

    /** Like {@link #killAtDiskOperation}, but the machine loses power. */
    public void losePowerAtDiskOperation(long n) {
        disk.crashAt(n, this::losePower);
    }

    // ---- for the other parts of the simulation ----

    void exit(UncheckedIOException why) {
        onExit.accept(why);
    }

    String hostAddress() {
        return address.getHostAddress();
    }

    /** Returns the running process, or null. */
    SimProcess process() {
        return process;
    }

    private SimProcess end() {
        var ended = process;
        process = null;
        ended.end();
        return ended;
    }

    private SimProcess running() {
        if (process == null) {
            throw new IllegalStateException(name + " is switched off");
        }
        return process;
    }

    @Override
    public String toString() {
        return name;
    }
}
