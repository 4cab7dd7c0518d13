package brokerfromscratch.console;

import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.Pause;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * The buttons of a broker that the console has started. None of them waits for its effect: a broker that starts is not ready
 * before a second one runs, so the user must be able to go on clicking.
 */
final class BrokerProcess implements AutoCloseable {
    /** @param buttons those that can be pressed now */
    record Status(String state, List<String> buttons) {}

    private final int id;
    private final Broker broker;
    private final Events events;
    private volatile String pressed = "start";

    BrokerProcess(int id, Broker broker, Events events) {
        this.id = id;
        this.broker = broker;
        this.events = events;
    }

    Status status() {
        if (!broker.isRunning()) {
            return new Status(Map.of("kill", "killed", "stop", "stopped").getOrDefault(pressed, "crashed"), List.of("start"));
        }
        return switch (pressed) {
            case "pause" -> new Status("paused", List.of("kill", "resume"));
            case "stop", "kill" -> new Status("stopping", List.of("kill"));
            default -> new Status("running", Pause.isPossible() ? List.of("kill", "pause", "stop") : List.of("kill", "stop"));
        };
    }

    synchronized void press(String button) throws IOException, InterruptedException {
        if (!status().buttons().contains(button)) {
            throw new Refusal("You cannot " + button + " broker " + id + ": it is " + status().state() + ".");
        }
        var beganMs = Events.nowMs();
        switch (button) {
            case "kill" -> broker.kill();
            case "stop" -> broker.stop(0);
            case "pause" -> broker.pause();
            case "resume" -> broker.resume();
            default -> launch();
        }
        pressed = button;
        events.click(Events.nowMs() - beganMs, "You " + button + " broker " + id + ".");
    }

    synchronized void launch() throws IOException {
        broker.launch();
        broker.ended().thenAcceptAsync(this::ended);
    }

    private synchronized void ended(int exitCode) {
        if (status().state().equals("crashed")) {
            events.add("Broker " + id + " has ended with exit code " + exitCode + ". Its log is " + broker.log());
        }
    }

    /** Kills the broker, which also works while it is paused. Its data is not used again. */
    @Override
    public synchronized void close() throws InterruptedException {
        broker.kill();
        broker.stopForGood();
    }
}
