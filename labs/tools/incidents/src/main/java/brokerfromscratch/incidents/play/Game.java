package brokerfromscratch.incidents.play;

import brokerfromscratch.incidents.scene.Measurements;
import brokerfromscratch.incidents.scene.Scene;
import brokerfromscratch.incidents.scene.Service;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** An incident while it is played: it answers the commands of the reader's second terminal. */
final class Game implements CommandFiles.Commands {
    static final List<String> COMMANDS =
        List.of("status", "metrics", "logs", "timeline", "stop", "start", "restart", "hint", "check", "debrief", "next");
    private static final int LOG_LINES = 20;
    private static final String TOOLS = """
        {lab} incident status          the brokers and applications, and where their settings are
        {lab} incident metrics         alerts, trends and changes; add a word to search all metrics
        {lab} incident timeline        all logs by their time; add words to search them
        {lab} incident logs NAME       the end of one log
        {lab} incident restart NAME    after you have edited its settings; also stop and start
        {lab} kafka                    Kafka's own tools; they use this cluster while it runs

        Alerts and graphs in a browser:
        {lab} console --bootstrap %s

        {lab} incident hint            there are three
        {lab} incident check           is it repaired, and what has that cost?
        """;

    private final Scene scene;
    private final StoryPrinter story;
    private final Attempt attempt;
    private final Repository repository;

    Game(Scene scene, StoryPrinter story, Attempt attempt, Repository repository) {
        this.scene = scene;
        this.story = story;
        this.attempt = attempt;
        this.repository = repository;
    }

    void welcome(Terminal terminal) {
        story.report(terminal);
        terminal.say("");
        terminal.say("Leave this terminal open, and work in another one. Ctrl-C ends the incident.");
        story.indented(TOOLS.formatted(scene.bootstrapServers()), terminal);
        login(terminal);
    }

    private void login(Terminal terminal) {
        if (Files.exists(scene.adminSettings())) {
            terminal.say("");
            terminal.say("This cluster asks who you are. To each of Kafka's tools, and to the console, add:");
            terminal.say("  --command-config " + OperatingSystem.typed(repository.show(scene.adminSettings())));
        }
    }

    @Override
    public int run(List<String> words, Terminal terminal) throws Exception {
        var command = words.get(0);
        var rest = words.subList(1, words.size());
        switch (command) {
            case "check" -> {
                return attempt.check(terminal);
            }
            case "status" -> status(terminal);
            case "metrics" -> metrics(rest, terminal);
            case "logs" -> logs(services(command, rest), terminal);
            case "timeline" -> timeline(rest, terminal);
            case "hint" -> attempt.hint(rest, terminal);
            case "debrief" -> attempt.debrief(terminal);
            case "next" -> attempt.leave(terminal);
            default -> control(command, services(command, rest), terminal);
        }
        return 0;
    }

    private void status(Terminal terminal) {
        story.report(terminal);
        terminal.say("");
        scene.services().forEach(service -> terminal.tell(service.name(), "%-8s %s", service.isRunning() ? "runs" : "stopped",
            repository.show(service.settings().path())));
        terminal.say("");
        terminal.say("Each log is next to the settings. For your own clients: " + scene.bootstrapServers());
        terminal.say("For Prometheus: " + scene.brokers().stream()
            .map(broker -> scene.exporter().address(broker.settings().path()).toString()).collect(Collectors.joining(" ")));
        login(terminal);
    }

    private void metrics(List<String> words, Terminal terminal) throws InterruptedException {
        var table = new MetricsTable(Measurements.of(scene), terminal);
        if (words.isEmpty()) {
            new TextGraphs(scene.past(), terminal).print();
            table.dashboard();
        } else {
            table.search(words);
        }
    }

    private void logs(List<Service> services, Terminal terminal) throws IOException {
        for (var service : services) {
            var lines = Timeline.logOf(service);
            terminal.say("The end of " + repository.show(service.log()) + ":");
            lines.stream().skip(Math.max(0, lines.size() - LOG_LINES)).forEach(terminal::say);
        }
    }

    private void timeline(List<String> words, Terminal terminal) throws IOException {
        var timeline = new Timeline();
        for (var service : scene.services()) {
            timeline.addLog(service.name(), Timeline.logOf(service));
        }
        scene.past().marks().forEach(mark -> timeline.add(Instant.ofEpochMilli(mark.timeMs()), "mark", mark.text()));
        var lines = words.isEmpty() ? timeline.overview() : timeline.search(words);
        lines.forEach(terminal::say);
        if (words.isEmpty()) {
            terminal.say(story.filled("To see each line with certain words, or of one minute: {lab} incident timeline WORD ..."));
        } else if (lines.isEmpty()) {
            terminal.say("No line contains " + String.join(" and ", words) + ".");
        }
    }

    private void control(String command, List<Service> services, Terminal terminal) throws IOException, InterruptedException {
        for (var service : services) {
            if (command.equals("start") && service.isRunning()) {
                terminal.say("%s runs already. It reads its settings again only if you restart it.", service.name());
                continue;
            }
            service.stop();
            if (!command.equals("stop")) {
                service.start();
            }
            terminal.say("%s %s.", service.name(), service.isRunning() ? "has started" : "is stopped");
        }
        if (!scene.hasQuorum()) {
            terminal.say("Fewer than two brokers run, so the cluster has no controller.");
        }
    }

    private List<Service> services(String command, List<String> names) {
        var known = scene.services().stream().map(Service::name).toList();
        if (names.isEmpty() || !known.containsAll(names)) {
            throw new WrongUse(command + " needs one or more of these names: " + String.join(", ", known));
        }
        return names.stream().map(name -> scene.services().get(known.indexOf(name))).toList();
    }
}
