package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import brokerfromscratch.brokers.Site;
import brokerfromscratch.brokers.TwoSites;
import brokerfromscratch.brokers.machine.Checkout;
import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.testkit.Clients;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Follows the lists of chapter 29, which it reads from the book. Each {@code ./lab kafka} is started as it is printed, with the
 * addresses of these sites. What the text around the commands demands is here:
 *
 * <pre>
 *   a producer                gets 50 new readings
 *   a consumer with a group   runs until a later step mentions Ctrl-C; the producers go on writing after that
 *   another consumer          runs until it has printed what the step looks for
 *   --reset-offsets           is skipped if the --describe before it has listed the topic
 * </pre>
 */
final class SiteOperator implements AutoCloseable {
    private static final Path ROOT = Checkout.root();
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final TwoSites sites;
    private final Path folder;
    private final List<Tool> started = new ArrayList<>();
    private final List<Tool> members = new ArrayList<>();
    private final List<String> written = new ArrayList<>();
    private List<String> lastOutput = List.of();

    /** A run of {@code ./lab kafka}, which starts Kafka's tool as a process of its own. */
    private record Tool(Process process, Path output, Site site) {
        List<String> lines() throws IOException {
            return new String(Files.readAllBytes(output), StandardCharsets.UTF_8).lines().toList();
        }

        void stop() {
            var all = Stream.concat(process.descendants(), Stream.of(process.toHandle())).toList();
            all.forEach(ProcessHandle::destroy);
            all.forEach(each -> each.onExit().join());
        }
    }

    SiteOperator(TwoSites sites, Path folder) {
        this.sites = sites;
        this.folder = folder;
    }

    /** @param tag names a list in the chapter */
    void follow(String tag) throws Exception {
        var chapter = Files.readString(ROOT.resolve("book/chapters/29-two-sites.adoc"));
        var list = chapter.substring(chapter.indexOf("// tag::" + tag), chapter.indexOf("// end::" + tag));
        for (var step : Stream.of(list.split("\\R\\. ")).skip(1).toList()) {
            var commands = step.lines().filter(line -> line.startsWith("./lab ")).toList();
            assertThat(commands).as("the commands of the step %s", step).isNotEmpty();
            if (step.contains("Ctrl-C") && !members.isEmpty()) {
                stopMember();
            }
            for (var command : commands) {
                perform(List.of(command.replace("\"", "").split(" +")));
            }
        }
    }

    /** Waits until the group's members have printed all that was written since the first list, and these values. */
    void awaitReadAllAnd(String... values) {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            var printed = new ArrayList<String>();
            for (var member : members) {
                printed.addAll(member.lines());
            }
            assertThat(printed).containsAll(written).contains(values);
        });
    }

    private void perform(List<String> words) throws Exception {
        var order = words.size() > 2 ? words.get(1) + " " + words.get(2) : words.get(1);
        switch (order) {
            case "site kill" -> sites.site(words.get(3)).kill();
            case "site start" -> sites.site(words.get(3)).start();
            case "site" -> {
                sites.east().awaitHeartbeat();
                sites.west().awaitHeartbeat();
            }
            case "kafka console-producer" -> finish(start(words), String.join("\n", newReadings()) + "\n");
            case "kafka console-consumer" -> consume(words);
            default -> {
                assertThat(words.get(1)).as("the command of %s", words).isEqualTo("kafka");
                if (!words.contains("--reset-offsets")) {
                    lastOutput = finish(start(words), "");
                } else if (lastOutput.stream().noneMatch(line -> line.contains(" " + option(words, "--topic") + " "))) {
                    finish(start(words), "");
                }
            }
        }
    }

    private void consume(List<String> words) throws Exception {
        if (words.contains("--group")) {
            assertHasAllOffsets(siteOf(words), option(words, "--group"));
            members.add(start(words));
            return;
        }
        var tool = start(words);
        await().atMost(TIMEOUT).untilAsserted(() -> {
            if (words.contains("print.timestamp=true")) {
                assertThat(tool.lines()).anyMatch(line -> line.matches("CreateTime:\\d+"));
            } else {
                assertThat(tool.lines()).containsAll(written);
            }
        });
        tool.stop();
    }

    /** So the lists also work for a consumer that has the default of {@code auto.offset.reset}. */
    private static void assertHasAllOffsets(Site site, String group) throws Exception {
        try (var clients = Clients.of(site.bootstrapServers())) {
            var admin = clients.admin();
            var partitions = admin.listTopics().names().get().stream().filter(topic -> topic.endsWith("readings"))
                    .map(topic -> new TopicPartition(topic, 0)).toList();
            assertThat(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().keySet())
                    .as("the partitions for which %s has an offset at %s", group, site.name()).containsAll(partitions);
        }
    }

    private void stopMember() {
        var member = members.get(members.size() - 1);
        member.stop();
        try (var clients = Clients.of(member.site().bootstrapServers()); var producer = clients.producer()) {
            newReadings().forEach(value -> producer.send(new ProducerRecord<>("readings", value)));
        }
    }

    private List<String> newReadings() {
        var values = IntStream.range(written.size(), written.size() + 50).mapToObj(number -> "reading " + number).toList();
        written.addAll(values);
        return values;
    }

    private Tool start(List<String> words) throws IOException {
        var site = siteOf(words);
        var libs = System.getProperty("apache.kafka.libs", "");
        var command = Processes.java("-Dlab.root=" + ROOT, "-jar",
                ROOT.resolve("labs/tools/lab-command/target/lab-command.jar").toString(), "kafka",
                libs.isEmpty() ? "--yes" : "--libs=" + libs);
        command.addAll(words.subList(2, words.size()));
        command.set(command.indexOf("--bootstrap-server") + 1, site.bootstrapServers());
        var output = folder.resolve("tool-" + started.size() + ".txt");
        var process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile()).start();
        started.add(new Tool(process, output, site));
        return started.get(started.size() - 1);
    }

    /** A tool must succeed if its site runs, and fail if it does not. */
    private static List<String> finish(Tool tool, String input) throws Exception {
        try (var typed = tool.process().outputWriter(StandardCharsets.UTF_8)) {
            typed.write(input);
        }
        await().atMost(TIMEOUT.multipliedBy(3)).until(() -> !tool.process().isAlive());    // the first one downloads the jars
        assertThat(tool.process().exitValue() == 0).as("whether the tool succeeded that printed %s", tool.lines())
                .isEqualTo(tool.site().brokers().get(0).isRunning());
        return tool.lines();
    }

    private Site siteOf(List<String> words) {
        var address = option(words, "--bootstrap-server");
        assertThat(address).as("the address in %s", words).isIn("127.0.0.1:9092", "127.0.0.1:10092");
        return address.endsWith(":9092") ? sites.east() : sites.west();
    }

    private static String option(List<String> words, String name) {
        return words.get(words.indexOf(name) + 1);
    }

    @Override
    public void close() {
        started.forEach(Tool::stop);
    }
}
