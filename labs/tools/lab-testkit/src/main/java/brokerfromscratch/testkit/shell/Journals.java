package brokerfromscratch.testkit.shell;

import brokerfromscratch.testkit.shell.JournalFile.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * The journals of the small broker's nodes at one moment, for {@code journal()}. The files don't say what is committed. Only a
 * leader knows that, and only about the entries in its own journal.
 *
 * @param leader what the leader reported just before the files were read
 */
record Journals(Optional<Quorum.View> leader, Map<Integer, JournalFile> byNode) {
    private static final Duration REST_LIMIT = Duration.ofSeconds(15);

    /** Returns true if {@code journal()} would not refuse. */
    static boolean canBeShown() {
        return OwnBroker.isInUse() && whyNot(files()).isEmpty();
    }

    /** Waits until the running nodes have done what they can, so that a difference is not just a matter of milliseconds. */
    static void print() {
        whyNot(files()).ifPresent(refusal -> {
            throw refusal;
        });
        if (!hasSeveralNodes()) {
            new Journals(Optional.empty(), files()).printTable();
            return;
        }
        var last = new AtomicReference<Journals>();         // another look could fall into the next election
        Wait.upTo(REST_LIMIT, () -> {
            last.set(now());
            return ClusterView.hasMajority() ? last.get().missing() : Optional.empty();
        });
        last.get().printTable();
    }

    private static Journals now() {
        return new Journals(Quorum.leader(), files());
    }

    private static boolean hasSeveralNodes() {
        return ShellCommands.cluster().brokerIds().size() > 1;
    }

    private static Map<Integer, JournalFile> files() {
        var files = new TreeMap<Integer, JournalFile>();
        var cluster = ShellCommands.cluster();
        cluster.brokerIds().forEach(id -> JournalFile.in(cluster.dataOf(id)).ifPresent(file -> files.put(id, file)));
        return files;
    }

    private static Optional<Refusal> whyNot(Map<Integer, JournalFile> files) {
        var others = Stream.ofNullable(ShellCommands.cluster().dataOf(1).toFile().list()).flatMap(Stream::of)
            .filter(name -> !name.startsWith("vote")).sorted().toList();
        if (files.isEmpty() && others.isEmpty()) {
            return Optional.of(new Refusal(hasSeveralNodes()
                ? "these nodes have written no journal. Three nodes write one from lab 37 on, and cluster(1) from lab 33 on."
                : "this broker has written no journal. It writes one from lab 33 on."));
        }
        var hasOwnFormat = files.values().stream().anyMatch(file -> !file.entries().isEmpty() && !file.isForeign());
        if (files.isEmpty() || !hasOwnFormat && files.values().stream().anyMatch(JournalFile::isForeign)) {
            return Optional.of(new Refusal("this command can't read the format of this broker's files.",
                "It needs a file named journal that begins with a complete entry, as chapter 33 writes it.",
                "Here, try hexdump(file); cluster().dataOf(1) has " + Screen.list(others) + "."));
        }
        return Optional.empty();
    }

    private Optional<String> missing() {
        if (leader.isEmpty()) {
            return Optional.of("the election of a leader");
        }
        var entries = entriesOf(leader.get().node());
        var isAllCommitted = leader.get().committed().orElse(entries.size()) == entries.size();
        return ClusterView.healthy().stream().filter(id -> !entriesOf(id).equals(entries)).findFirst()
            .map(id -> "node " + id + " to have the leader's journal")
            .or(() -> Wait.unless(isAllCommitted, "the leader to commit its entries"));
    }

    private List<Entry> entriesOf(int node) {
        return byNode.containsKey(node) ? byNode.get(node).entries() : List.of();
    }

    private void printTable() {
        var holders = new TreeMap<Entry, List<Integer>>(
            Comparator.comparingInt(Entry::index).thenComparingInt(Entry::term).thenComparing(Entry::request));
        byNode.forEach((id, file) ->
            file.entries().forEach(entry -> holders.computeIfAbsent(entry, first -> new ArrayList<>()).add(id)));
        var retries = new HashMap<Entry, Integer>();
        byNode.values().forEach(file -> retries.putAll(file.retries()));
        var format = hasSeveralNodes() ? "%-5s  %-4s  %-7s  %-9s  %s" : "%1$-5s  %2$-4s  %5$s";
        Screen.say(holders.isEmpty() ? "there are no entries yet" : format, "index", "term", "nodes", "committed", "request");
        holders.forEach((entry, ids) -> Screen.say(format, entry.index(), entry.term(), Screen.list(ids), committed(entry, ids),
            Screen.shortened(entry.inWords().orElse(entry.request().remaining() + " bytes that are no request"))
                + (retries.containsKey(entry) ? "  (retry of index " + retries.get(entry) + ")" : "")));
        if (!retries.isEmpty()) {
            Screen.say("a retry stays in the journal, but the broker must ignore a batch that it has already stored");
        }
        byNode.forEach((id, file) -> {
            if (file.tornBytes() > 0) {
                Screen.say("node %d also has %s after its last complete entry", id, Screen.count(file.tornBytes(), "byte"));
            }
        });
        if (hasSeveralNodes()) {
            Screen.say("%s", aboutLeader());
            ShellCommands.cluster().brokerIds()
                .forEach(id -> ClusterView.faultOf(id).ifPresent(fault -> Screen.say("node %d is %s", id, fault)));
        }
    }

    private String committed(Entry entry, List<Integer> holders) {
        return leader.filter(view -> view.committed().isPresent())
            .map(view -> view.hasCommitted(entry.index(), holders) ? "yes" : "no").orElse("?");
    }

    private String aboutLeader() {
        return leader.map(view -> "node %d leads in term %d".formatted(view.node(), view.term())
                + (view.committed().isPresent() || entriesOf(view.node()).isEmpty() ? ""
                    : ", but its DescribeQuorum doesn't say what is committed (end of chapter 37)"))
            .orElse("no running node leads, so none can say what is committed");
    }
}
