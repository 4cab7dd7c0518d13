package brokerfromscratch.checks.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.machine.Processes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Follows the page's steps in the page's order, and types their commands into a node's shell. A subclass describes what
 * an operator does in each step: which values go into a command, and what its output must show.
 */
abstract class Operator {
    interface Action {
        void run() throws Exception;
    }

    private static final String ADDRESS = "127.0.0.1:9092";

    /** For each section's anchor, the titles of its steps and their actions. */
    final Map<String, Map<String, Action>> sections = new LinkedHashMap<>();
    KafkaCluster cluster;
    Applications applications;
    /** The node whose shell is used. */
    Node machine;
    Step step;
    private Collection<String> unused;

    void step(String anchor, String title, Action action) {
        sections.computeIfAbsent(anchor, any -> new LinkedHashMap<>()).put(title, action);
    }

    void sitAt(Node machine, KafkaCluster cluster, Applications applications) {
        this.machine = machine;
        this.cluster = cluster;
        this.applications = applications;
    }

    void follow(String anchor) throws Exception {
        follow(anchor, 1, Integer.MAX_VALUE);
    }

    void follow(String anchor, int first, int last) throws Exception {
        var steps = Step.under(anchor);
        for (var next : steps.subList(first - 1, Math.min(last, steps.size()))) {
            System.out.println("== " + anchor + ": " + next.title());
            assertThat(sections.get(anchor)).containsKey(next.title());
            var commands = new ArrayList<>(next.commands());
            step = next;
            unused = commands;
            sections.get(anchor).get(next.title()).run();
            assertThat(commands).as("commands of the step that were never run").isEmpty();
        }
    }

    /** Returns one of the step's commands, counted from 1. The pairs are a text on the page and its replacement. */
    String command(int number, String... pairs) {
        var command = step.commands().get(number - 1);
        unused.remove(command);
        if (!command.contains("--command-config")) {
            command = command.replace(ADDRESS, ADDRESS + " --command-config admin.properties");
        }
        for (int i = 0; i < pairs.length; i += 2) {
            assertThat(command).contains(pairs[i]);
            command = command.replace(pairs[i], pairs[i + 1]);
        }
        return command.replace(ADDRESS, cluster.addresses().split(",")[0]);
    }

    /** Runs one of the step's commands, which must succeed, and returns its output. */
    String run(int number, String... pairs) throws IOException {
        return succeed(command(number, pairs));
    }

    String succeed(String command) throws IOException {
        var ended = type(command);
        if (ended.exitCode() != 0) {
            throw new IOException(command + " failed:\n" + ended.output());
        }
        return ended.output();
    }

    Processes.Ended type(String command) throws IOException {
        var ended = machine.run(command);
        System.out.print("$ " + command + "\n" + ended.output());
        return ended;
    }

    /** Returns the rows under the headers that have this column, each as a map from a column's name to its value. */
    static List<Map<String, String>> table(String output, String column) {
        var rows = new ArrayList<Map<String, String>>();
        var header = List.<String>of();
        for (var words : output.lines().map(line -> List.of(line.strip().split("\\s+"))).toList()) {
            if (words.contains(column)) {
                header = words;
            } else if (words.size() == header.size()) {
                var row = new HashMap<String, String>();
                header.forEach(name -> row.put(name, words.get(row.size())));
                rows.add(row);
            }
        }
        assertThat(header).as("a table in: " + output).isNotEmpty();
        return rows;
    }

    /** Returns the first group of the pattern's first match. */
    static String find(String pattern, String output) {
        assertThat(output).containsPattern(pattern);
        return Pattern.compile(pattern).matcher(output).results().findFirst().orElseThrow().group(1);
    }
}
