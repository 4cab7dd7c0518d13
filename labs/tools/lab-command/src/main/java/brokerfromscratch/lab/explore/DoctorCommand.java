package brokerfromscratch.lab.explore;

import brokerfromscratch.brokers.connect.ConnectJars;
import brokerfromscratch.brokers.machine.BrokerFailure;
import brokerfromscratch.brokers.machine.Maven;
import brokerfromscratch.brokers.machine.Ports;
import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.brokers.machine.Stamp;
import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Jdk;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.RunningClusters;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.Sandbox;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import minibroker.text.EditorText;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;
import picocli.CommandLine.Command;

@Command(name = "doctor", description = {
    "Tests a lab, JShell and Maven, checks Java, disk space, the port, the proxy and the sandbox for grading.",
    "It explains how to fix any problems.",
    "It works offline and doesn't change your code or progress. The exit code is 1 if the labs can't run."})
public final class DoctorCommand implements Callable<Integer> {
    /** The README and the workflow name it, too. All other texts say "25 or newer". */
    static final int NEWEST_TESTED_JAVA = 27;
    private static final String TESTED_JAVAS = Jdk.RELEASE + " to " + NEWEST_TESTED_JAVA;
    private static final int SHOWN_LINES = 6;
    private static final String ACTIVE_PROXY =
        "/settings/proxies/proxy[normalize-space(host) and translate(normalize-space(active), 'FALSE', 'false') != 'false']";

    /** NOTE: it doesn't concern a learner. WARN: there may be a problem later. FAIL: the labs cannot work. */
    enum Level { OK, NOTE, WARN, FAIL }

    /** @param help how to solve the problem, or the reason that a tool has given; empty if there is none */
    record Finding(Level level, String about, String found, String help) {}

    @Override
    public Integer call() throws IOException {
        var repository = Repository.ofThisCommand();
        var freeMb = repository.root().toFile().getUsableSpace() >> 20;
        var terminal = Terminal.ofThisProcess();
        if (!Files.isWritable(repository.root())) {
            return show(List.of(new Finding(Level.FAIL, "folder", "is read-only", "Copy it to a folder of your own.")), terminal);
        }
        terminal.say("Trying a lab, JShell and Maven ...");
        var findings = new ArrayList<>(trials(repository));
        Maven.ownJava().flatMap(DoctorCommand::javaOfMaven).ifPresent(findings::add);
        findings.addAll(
            List.of(offline(repository, ConnectJars.areDownloaded()), disk(freeMb), sandbox(),
                port(9092, RunningClusters.of(repository).inWords()),
                proxy(System.getenv(), Path.of(System.getProperty("user.home"), ".m2", "settings.xml"))));
        return show(findings, terminal);
    }

    /** Without a compiler, nothing else is tried, because it would only fail for the same reason. */
    static List<Finding> trials(Repository repository) throws IOException {
        var java = java(Runtime.version().feature());
        return Jdk.hasCompiler() ? List.of(java, checks(repository), jshell(repository), maven(repository)) : List.of(java);
    }

    static int show(List<Finding> findings, Terminal terminal) {
        for (var finding : findings) {
            terminal.say("  %-5s %-10s %s", finding.level().name().toLowerCase(Locale.ROOT), finding.about(), finding.found());
            finding.help().lines().forEach(line -> terminal.say("  %-5s %-10s -> %s", "", "", line));
        }
        var failed = findings.stream().anyMatch(finding -> finding.level() == Level.FAIL);
        terminal.say("");
        terminal.say(failed ? "The labs can't run yet. Fix the problems marked fail."
            : "This machine has everything the labs need.");
        return failed ? 1 : 0;
    }

    static Finding java(int feature) {
        var found = "version %d, %s".formatted(feature, System.getProperty("java.home"));
        if (!Jdk.hasCompiler()) {
            return new Finding(Level.FAIL, "Java", found + ", is a JRE without a compiler", Jdk.ADVICE);
        }
        return feature <= NEWEST_TESTED_JAVA ? new Finding(Level.OK, "Java", found, "")
            : new Finding(Level.WARN, "Java", found,
                "Versions " + TESTED_JAVAS + " are tested. If something doesn't work, try one with long-term support.");
    }

    /** Returns a warning if the command {@code mvn} uses a Java that is not tested. */
    static Optional<Finding> javaOfMaven(int feature) {
        if (feature >= Jdk.RELEASE && feature <= NEWEST_TESTED_JAVA) {
            return Optional.empty();
        }
        return Optional.of(new Finding(Level.WARN, "mvn",
            "runs on Java %d, but only %s are tested".formatted(feature, TESTED_JAVAS),
            "Set JAVA_HOME to the folder of a tested JDK. Otherwise, Homebrew's Maven uses its own JDK, which is the "
                    + "newest one."));
    }

    /** Judges a command that was tried. It shows the end of a failure's output, and keeps all of it in a file. */
    static Finding tried(Repository repository, String about, String success, Processes.Ended trial) throws IOException {
        if (trial.exitCode() == 0) {
            return new Finding(Level.OK, about, success, "");
        }
        var log = repository.root().resolve("target/lab/doctor-" + about + ".log");
        Folders.write(log, trial.output());
        var lines = trial.output().lines().filter(line -> !line.isBlank()).toList();
        var reason = String.join("\n", lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size()));
        return new Finding(Level.FAIL, about, "the test run failed; see " + repository.show(log), reason);
    }

    private static Finding checks(Repository repository) throws IOException {
        return tried(repository, "labs", "our code for lab 02 compiles and runs in a broker with a Kafka client",
            ChildProcess.lab(repository, "moment", "02", "--finished"));
    }

    /** Tries both ways to JShell: a session starts the JDK's program, whereas a script runs inside the lab command. */
    private static Finding jshell(Repository repository) throws IOException {
        if (!Jdk.hasJShell()) {
            return new Finding(Level.FAIL, "JShell", "is missing, because this Java is a JRE", Jdk.ADVICE);
        }
        var program = Processes.run(List.of(Jdk.jshell(), "--version"));
        var script = repository.root().resolve("target/lab/doctor.jsh");
        Folders.write(script, "help()\n");
        return tried(repository, "JShell", "starts, with our commands",
            program.exitCode() != 0 ? program : ChildProcess.lab(repository, "jshell", "--script", script.toString()));
    }

    /** Looks for the parts that Maven builds or downloads at their first use. */
    static Finding offline(Repository repository, boolean hasConnect) throws IOException {
        var parts = Map.of("book", Stamp.ofPages(repository.root(), "book").isCurrent(),
            "slides", Stamp.ofPages(repository.root(), "slides").isCurrent(),
            "Kafka's tools", KafkaLibs.of(repository).exist(), "MirrorMaker", hasConnect);
        var missing = parts.keySet().stream().filter(part -> !parts.get(part)).sorted().toList();
        return missing.isEmpty() ? new Finding(Level.OK, "offline", "book, slides, Kafka's tools and MirrorMaker are here", "")
            : new Finding(Level.WARN, "offline", "missing or outdated: " + String.join(", ", missing),
                "Maven will download them on first use, so you'll need a network. The course archive includes them all.");
    }

    /** Tries what an IDE does when it opens {@code labs}. The lab command itself needs no Maven after its build. */
    private static Finding maven(Repository repository) throws IOException {
        var maven = new Maven(repository.root(), "doctor");
        try {
            maven.run("open labs", "--offline", "-f", "labs", "-N", "validate", "compiler:testCompile");
            return new Finding(Level.OK, "Maven", "finds the jars that your IDE needs, without a network", "");
        } catch (BrokerFailure e) {
            if (!Maven.isOnPath()) {
                return new Finding(Level.WARN, "Maven", "was not found, so the IDE's project was not tried",
                    "The lab command works without it, and most IDEs have their own.");
            }
            if (!Files.readString(maven.log()).contains("in offline mode")) {
                return new Finding(Level.WARN, "Maven", "fails, so your IDE may not open the labs", e.getMessage());
            }
            return new Finding(Level.WARN, "Maven", "lacks jars that your IDE needs; see " + repository.show(maven.log()),
                "The lab command works without them. " + (Files.exists(repository.bundledRepository())
                    ? "If ~/.m2/settings.xml has <mirrorOf>*</mirrorOf>, change * to external:*"
                    : "For the IDE, run: mvn \"-Dlab.jars\" -pl :testkit -am install"));
        }
    }

    /** Only an instructor needs one, so its absence is no warning. */
    private static Finding sandbox() throws IOException {
        try {
            Sandbox.find();
            return new Finding(Level.OK, "sandbox", "works, so grade can run hand-ins", "");
        } catch (LabException none) {
            return new Finding(Level.NOTE, "sandbox", "none, which matters only for grade: " + none.getMessage(),
                "book/grading.adoc has other ways.");
        }
    }

    static Finding disk(long freeMb) {
        var found = freeMb + " MB free";
        if (freeMb < 200) {
            return new Finding(Level.FAIL, "disk", found, "The labs need 200 MB. Free up some space.");
        }
        if (freeMb < 1_000) {
            return new Finding(Level.WARN, "disk", found, "That's enough for now. Kafka's tools and some demos need 1 GB.");
        }
        return new Finding(Level.OK, "disk", found, "");
    }

    static Finding port(int port, Optional<String> running) {
        if (Ports.isFree(port)) {
            return new Finding(Level.OK, "port " + port, "free", "");
        }
        return new Finding(Level.WARN, "port " + port, "in use",
            running.orElse("A broker may be running: %1$s look. For another port: %1$s run --port P"
                .formatted(OperatingSystem.labCommand())));
    }

    /** Maven does not use the environment variables for proxies. */
    static Finding proxy(Map<String, String> environment, Path settings) {
        try {
            if (hasActiveProxy(settings) || environment.getOrDefault("MAVEN_OPTS", "").contains("proxyHost")) {
                return new Finding(Level.OK, "proxy", "Maven is set up to use it", "");
            }
        } catch (IOException | SAXException e) {
            var line = e instanceof SAXParseException syntax ? ":" + syntax.getLineNumber() : "";
            return new Finding(Level.WARN, "proxy", settings + line + " can't be read as XML",
                "Maven needs that file, so correct it: " + e.getMessage());
        }
        var variable = Stream.of("HTTPS_PROXY", "https_proxy", "HTTP_PROXY", "http_proxy").filter(environment::containsKey)
            .findFirst();
        return variable.isEmpty() ? new Finding(Level.OK, "proxy", "none", "")
            : new Finding(Level.WARN, "proxy", variable.get() + " is set, but Maven doesn't use it",
                "If downloads fail, put the proxy into " + settings + ".");
    }

    private static boolean hasActiveProxy(Path settings) throws IOException, SAXException {
        if (!Files.exists(settings)) {
            return false;
        }
        try {
            var factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setAttribute(XMLConstants.ACCESS_EXTERNAL_DTD, "");     // this command works offline
            var parser = factory.newDocumentBuilder();
            parser.setErrorHandler(new DefaultHandler());                   // otherwise, it also prints each error
            var xml = parser.parse(new InputSource(new StringReader(EditorText.decoded(Files.readAllBytes(settings)))));
            return XPathFactory.newDefaultInstance().newXPath().evaluateExpression(ACTIVE_PROXY, xml, Boolean.class);
        } catch (ParserConfigurationException | XPathExpressionException e) {
            throw new IllegalStateException("broken invariant: every JDK can evaluate " + ACTIVE_PROXY, e);
        }
    }
}
