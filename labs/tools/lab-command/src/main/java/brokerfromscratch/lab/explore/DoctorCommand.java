package brokerfromscratch.lab.explore;

import brokerfromscratch.brokers.machine.BrokerFailure;
import brokerfromscratch.brokers.machine.Maven;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import picocli.CommandLine.Command;

@Command(name = "doctor", description = {
    "Checks what the labs need: Java, Maven, disk, port, proxy. Says how to solve each problem.",
    "It changes nothing. The exit code is 1 if the labs cannot work."})
public final class DoctorCommand implements Callable<Integer> {
    private static final int OLDEST_JAVA = 17;
    private static final int NEWEST_TESTED_JAVA = 25;

    /** WARN: there may be a problem later. FAIL: the labs cannot work. */
    enum Level { OK, WARN, FAIL }

    /** @param help how to solve the problem; empty if there is none */
    record Finding(Level level, String about, String found, String help) {}

    @Override
    public Integer call() throws IOException {
        var repository = Repository.ofThisCommand();
        var freeMb = repository.root().toFile().getUsableSpace() >> 20;
        var findings = List.of(java(Runtime.version().feature()), maven(repository), disk(freeMb), port(9092),
            proxy(System.getenv()));
        return show(findings, Terminal.ofThisProcess());
    }

    static int show(List<Finding> findings, Terminal terminal) {
        for (var finding : findings) {
            terminal.say("  %-5s %-10s %s", finding.level().name().toLowerCase(Locale.ROOT), finding.about(), finding.found());
            if (!finding.help().isEmpty()) {
                terminal.say("  %-5s %-10s -> %s", "", "", finding.help());
            }
        }
        var failed = findings.stream().anyMatch(finding -> finding.level() == Level.FAIL);
        terminal.say("");
        terminal.say(failed ? "The labs cannot work yet. Solve the problems that are marked fail."
            : "This machine has everything that the labs need.");
        return failed ? 1 : 0;
    }

    static Finding java(int feature) {
        var found = "version %d, %s".formatted(feature, System.getProperty("java.home"));
        if (feature < OLDEST_JAVA || ToolProvider.getSystemJavaCompiler() == null) {
            return new Finding(Level.FAIL, "Java", found, "Install a JDK 17 or newer, not a JRE, for example from adoptium.net.");
        }
        return feature <= NEWEST_TESTED_JAVA ? new Finding(Level.OK, "Java", found, "")
            : new Finding(Level.WARN, "Java", found,
                "Versions 17 to 25 are tested. If something does not work, try one of them.");
    }

    /** Tries what an IDE does when it opens {@code labs}. The lab command itself needs no Maven after its build. */
    private static Finding maven(Repository repository) throws IOException {
        var maven = new Maven(repository.root(), "doctor");
        try {
            maven.run("open labs", "--offline", "-f", "labs", "-N", "validate", "compiler:testCompile");
            return new Finding(Level.OK, "Maven", "finds the jars that your IDE needs", "");
        } catch (BrokerFailure e) {
            return new Finding(Level.WARN, "Maven", "is missing, or lacks the jars that your IDE needs",
                "The lab command works without them. For the IDE, run: mvn \"-Dlab.jars\" -pl :testkit -am install");
        }
    }

    static Finding disk(long freeMb) {
        return freeMb < 200 ? new Finding(Level.FAIL, "disk", freeMb + " MB free", "The labs need 200 MB. Free some space.")
            : new Finding(freeMb < 1_000 ? Level.WARN : Level.OK, "disk", freeMb + " MB free",
                freeMb < 1_000 ? "This is enough to begin. Kafka's tools and some demos need 1 GB." : "");
    }

    static Finding port(int port) {
        try (var probe = new ServerSocket(port, 1, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}))) {
            return new Finding(Level.OK, "port " + probe.getLocalPort(), "free", "");
        } catch (IOException e) {
            return new Finding(Level.WARN, "port " + port, "in use",
                "Perhaps a broker is running: %1$s look. For another port: %1$s run --port P"
                    .formatted(OperatingSystem.labCommand()));
        }
    }

    /** Maven does not use the environment variables for proxies. */
    static Finding proxy(Map<String, String> environment) throws IOException {
        var settings = Path.of(System.getProperty("user.home"), ".m2", "settings.xml");
        var isKnown = Files.exists(settings) && Files.readString(settings, StandardCharsets.ISO_8859_1).contains("<proxy>")
            || environment.getOrDefault("MAVEN_OPTS", "").contains("proxyHost");
        var variable = Stream.of("HTTPS_PROXY", "https_proxy", "HTTP_PROXY", "http_proxy").filter(environment::containsKey)
            .findFirst();
        return variable.isEmpty() || isKnown ? new Finding(Level.OK, "proxy", isKnown ? "Maven knows it" : "none", "")
            : new Finding(Level.WARN, "proxy", variable.get() + " is set, but Maven does not use it",
                "If downloads fail, put the proxy into " + settings + ".");
    }
}
