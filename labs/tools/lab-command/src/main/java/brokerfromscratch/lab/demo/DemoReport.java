package brokerfromscratch.lab.demo;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.tasks.NextStep;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import wordcount.WordCountApplication;

/**
 * Prints the result of the demo: kept guarantees, frequent words, the places of data and log, what to try next, and one line of
 * totals.
 */
public record DemoReport(Repository repository, BrokerCluster cluster, boolean mine, Terminal terminal) {
    private static final int TOP_WORDS = 10;
    private static final int EVIDENCE_SHOWN = 5;

    /** The totals are the last line, where scripts expect them. */
    public void tell(Demo.Outcome outcome, boolean brokerRuns, double seconds) {
        tellFindings(outcome.findings());
        tellCounts(outcome);
        tellWords(outcome.expected());
        tellPlaces(brokerRuns, seconds);
        if (brokerRuns) {
            tellHowToReach();
        } else {
            tellHowToStartAgain();
        }
        terminal.say("");
        if (outcome.isBroken()) {
            terminal.say("The broker lost data: see BROKEN above.");
        } else if (outcome.unfinished().isPresent()) {
            terminal.say("No lines were lost, but the counts couldn't be checked.");
        } else {
            tellNextStep(LearnerContext.at(repository, terminal));
        }
        terminal.say(totals(outcome));
    }

    public static void tellNextStep(LearnerContext context) {
        NextStep.ifKnown(context).ifPresent(next -> {
            next.lines().forEach(context.terminal()::say);
            if (context.progress().isUndecided()) {
                context.terminal().say("Or see how Kafka itself does it: %s", LearnerContext.type("--route short"));
            }
            context.terminal().say("");
        });
    }

    /** The same for the finale, whose story takes the place of the words and the advice, and comes before the totals. */
    void tellBriefly(Demo.Outcome outcome, boolean brokerRuns, double seconds) {
        tellFindings(outcome.findings());
        tellCounts(outcome);
        tellPlaces(brokerRuns, seconds);
        if (brokerRuns) {
            tellHowToReach();
            terminal.say("");
        }
    }

    private void tellFindings(List<Finding> findings) {
        if (findings.isEmpty()) {
            terminal.tell("lines", "each acknowledged line is in the topic exactly once, in the order it was sent");
            return;
        }
        var countByGuarantee = findings.stream().collect(Collectors.groupingBy(Finding::guarantee, Collectors.counting()));
        Arrays.stream(Finding.Guarantee.values()).filter(countByGuarantee::containsKey)
            .forEach(guarantee -> terminal.tell("BROKEN", "lines that are %s: %d", guarantee.broken(),
                countByGuarantee.get(guarantee)));
        findings.stream().limit(EVIDENCE_SHOWN)
            .forEach(finding -> terminal.tell("", "%s: %s", finding.guarantee().broken(), finding.evidence()));
    }

    private void tellCounts(Demo.Outcome outcome) {
        if (outcome.tooFew() > 0) {
            terminal.tell("BROKEN", "%d occurrences of words were not counted", outcome.tooFew());
        }
        if (outcome.tooMany() > 0) {
            terminal.tell("BROKEN", "%d occurrences of words were counted more than once", outcome.tooMany());
        }
        if (outcome.unfinished().isPresent()) {
            terminal.tell("words", "not judged: %s", outcome.unfinished().get());
        } else if (outcome.tooFew() == 0 && outcome.tooMany() == 0) {
            terminal.tell("words", "every word count matches a count made without Kafka");
        }
    }

    private void tellWords(WordCount words) {
        terminal.say("");
        terminal.say("The ten most frequent words:");
        new BarChart(terminal.showsBlocks()).draw(words.top(TOP_WORDS)).forEach(bar -> terminal.say("  " + bar));
        terminal.say("");
    }

    private void tellPlaces(boolean brokerRuns, double seconds) {
        terminal.tell("took", "%.1f s", seconds);
        terminal.tell("data", "%s%s", repository.show(cluster.data()), brokerRuns ? "" : "   (kept until the next demo)");
        cluster.brokers().forEach(broker -> terminal.tell("its log", "%s", repository.show(broker.log())));
        terminal.say("");
    }

    private void tellHowToReach() {
        var processes = cluster.brokers().stream().map(broker -> Long.toString(broker.pid())).toList();
        terminal.say("Still running: process %s at %s. Try:", String.join(" and ", processes), cluster.bootstrapServers());
        terminal.say("  kcat -b %s -L", cluster.bootstrapServers());
        terminal.say("  kcat -b %s -C -t %s -o -5 -e     (the last five lines of each partition)",
            cluster.bootstrapServers(), WordCountApplication.INPUT);
        processes.forEach(process -> terminal.say("  %s %s     (stops it)", OperatingSystem.stopCommand(), process));
    }

    private void tellHowToStartAgain() {
        terminal.say("To look at the data:");
        terminal.say("  %s run%s%s --data %s     (starts %s with this data on port 9092)", OperatingSystem.labCommand(),
            cluster.isReplicated() ? " --brokers 3" : "", mine ? " --mine" : "",
            OperatingSystem.typed(repository.show(cluster.data())), cluster.isReplicated() ? "the cluster" : "a broker");
        terminal.say("  kcat -b 127.0.0.1:9092 -C -t %s -o -5 -e     (the last five lines of each partition)",
            WordCountApplication.INPUT);
        terminal.say("  %s demo --keep     (leaves the broker running)", OperatingSystem.labCommand());
    }

    static String totals(Demo.Outcome outcome) {
        var lost = outcome.findings().stream().filter(finding -> finding.guarantee() == Finding.Guarantee.NOTHING_LOST).count();
        return "demo: %d lines, %d words, %d acknowledged lines lost"
            .formatted(outcome.read().size(), outcome.expected().total(), lost);
    }
}
