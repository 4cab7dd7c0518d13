package brokerfromscratch.incidents.play;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.machine.Ports;
import brokerfromscratch.incidents.cases.Incident;
import brokerfromscratch.incidents.scene.Scene;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.explore.IncidentFolder;
import java.time.Duration;

/** Runs incidents in the reader's first terminal, one after the other. Their folder must be locked. */
record GameHost(IncidentFolder folder, CommandFiles commandFiles, BrokerCode code, Terminal terminal) {
    private static final int USUAL_PORT = 19_092;
    private static final Duration LONGEST_GAME = Duration.ofHours(4);       // readings and logs grow for as long as it runs
    private static final Duration CALM = Duration.ofSeconds(20);

    /** Stages an incident, and serves its commands. Returns true if the reader has ended it, and false if its time is over. */
    boolean play(Incident incident, StoryPrinter story, Shift shift) throws Exception {
        Folders.empty(folder.path());
        terminal.say("Starting three brokers and their applications in %s ...", story.folder());
        terminal.say("That takes a minute or two, because the graphs begin before the problem.");
        var jar = code.repository().brokerJar();
        try (var scene = new Scene(folder.path(), story.names(), usualPortIfFree(), jar, code.command(), CALM)) {
            incident.stage(scene);
            var attempt = new Attempt(incident, scene, story, code, shift);
            var game = new Game(scene, story, attempt, code.repository());
            folder.announce(scene.bootstrapServers());
            terminal.say("");
            game.welcome(terminal);
            while (!attempt.isLeft() && attempt.age().compareTo(LONGEST_GAME) < 0) {
                commandFiles.serve(game);
            }
            folder.withdraw();
            if (!attempt.isLeft()) {
                terminal.say("The incident has ended after %d hours.", LONGEST_GAME.toHours());
            }
            return attempt.isLeft();
        } catch (Exception e) {
            if (isEnding()) {
                return false;                       // Ctrl-C has ended a broker or a tool that was starting
            }
            throw e;
        }
    }

    /** The JVM tells that it is shutting down only by refusing to change its hooks. */
    private static boolean isEnding() {
        try {
            Runtime.getRuntime().removeShutdownHook(new Thread());
            return false;
        } catch (IllegalStateException refused) {
            return true;
        }
    }

    /** The same addresses each time are kinder to the history of the reader's shell. */
    private static int usualPortIfFree() {
        return BrokerCluster.ports(USUAL_PORT).stream().allMatch(Ports::isFree) ? USUAL_PORT : 0;
    }
}
