package ownbroker.checks.rules;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirDeletionStrategy;

/** Builds the situation of a test, and describes it if the test fails. A journal is written as the terms of its entries. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class Scenario {
    /** Longer than any election timeout, and longer than support lasts. */
    static final long LONG_MS = 4_000;
    private static final String STUB = "Your turn: ";

    @RegisterExtension
    final Sandbox sandbox = new Sandbox();
    private final Story story = new Story();
    private final List<Yours> journals = new ArrayList<>();
    @RegisterExtension
    private final TestExecutionExceptionHandler storyFirst = (context, thrown) -> {
        if (isStub(thrown.getCause())) {
            var method = thrown.getCause().getMessage().substring(STUB.length());
            throw new AssertionError("This test needs " + method + ", a task that is still open.", thrown.getCause());
        }
        if (thrown instanceof AssertionError) {
            var message = story + "\n    " + thrown.getMessage();
            throw new AssertionError(message.strip(), Objects.requireNonNullElse(thrown.getCause(), thrown));
        }
        throw thrown;
    };
    /** If a constructor throws, its journal stays open, and Windows cannot delete it. */
    @TempDir(deletionStrategy = TempDirDeletionStrategy.IgnoreFailures.class)
    private Path folder;

    /** Windows cannot delete an open file. */
    @AfterEach
    void closeJournals() throws IOException {
        for (var journal : journals) {
            close(journal);
        }
    }

    static void close(Yours journal) throws IOException {
        journal.read("file", Closeable.class).close();
    }

    static boolean isStub(Throwable thrown) {
        return thrown instanceof UnsupportedOperationException && String.valueOf(thrown.getMessage()).startsWith(STUB);
    }

    void tell(String format, Object... arguments) {
        story.tell(format, arguments);
    }

    /** Begins another situation in the same test. */
    void startOver() {
        story.clear();
    }

    /** Compares the two values as texts. */
    void expect(String what, Object expected, Object got, String why) {
        if (!Objects.equals(expected, got) && !String.valueOf(expected).equals(String.valueOf(got))) {
            require(false, "%s: expected %s, got %s".formatted(what, expected, got), why);
        }
    }

    void require(boolean holds, String finding, String why) {
        if (!holds) {
            throw new AssertionError(finding + "\n" + why);
        }
    }

    /** Returns the protocol's error that a call of your code throws, or NONE. Any other exception fails the test. */
    static Errors errorOf(Runnable call) {
        try {
            call.run();
            return Errors.NONE;
        } catch (AssertionError e) {
            if (e.getCause() instanceof ApiException error) {
                return Errors.forException(error);
            }
            throw e;
        }
    }

    Path newFolder() throws IOException {
        return Files.createTempDirectory(folder, "node");
    }

    /** Returns the same journal, which is closed after the test. */
    Yours closedLater(Yours journal) {
        journals.add(journal);
        return journal;
    }

    /** Returns the settings of a single broker. The given lines replace those with the same key. */
    static Yours settings(Path data, String... more) throws IOException {
        var lines = Stream.concat(Stream.of("node.id=1", "listeners=PLAINTEXT://127.0.0.1:9101",
            "log.dirs=" + data.toString().replace('\\', '/')), Stream.of(more));
        return Yours.create("Settings", Files.write(data.resolve("node.properties"), lines.toList()));
    }

    Yours settings(int id, int voters) throws IOException {
        return settings(id, IntStream.rangeClosed(1, voters).boxed().toList());
    }

    /** No test opens the ports in these settings. */
    Yours settings(int id, List<Integer> voters) throws IOException {
        Yours.need("Settings", "voters");
        var addresses = voters.stream().map(each -> each + "@127.0.0.1:" + (9_200 + each)).toList();
        return settings(newFolder(), "node.id=" + id, "listeners=PLAINTEXT://127.0.0.1:" + (9_100 + id),
            "controller.quorum.voters=" + String.join(",", addresses));
    }

    /** Returns one of three nodes, without its threads. */
    Yours raft(int id) throws IOException {
        Yours.need("Raft", "knownNodes");
        var raft = Yours.create("Raft", settings(id, 3), Yours.create("State"));
        if (Yours.has("Raft", "replication")) {
            journals.add(raft.part("replication").part("journal"));
        }
        return raft;
    }

    Yours candidate(int voters) throws IOException {
        Yours.need("Election", "hasWon");
        var election = Yours.create("Election", settings(1, voters));
        campaign(election);
        tell("Node 1 of %d becomes a candidate.", voters);
        return election;
    }

    void support(Yours election, int node) {
        tell("Node %d supports it.", node);
        if (Yours.has("Election", "noteAsking")) {
            election.call("noteAsking", node);
        }
        election.call("noteSupport", node);
    }

    /** Makes node 1 a candidate. It bypasses the timer, so that the other tasks' tests don't depend on that task. */
    static void campaign(Yours election) {
        election.call("setVote", (int) election.call("term") + 1, 1);
        election.call("become", Yours.constant("Election$Role", "CANDIDATE"), -1);
    }

    void pass(long ms) {
        tell("%d ms pass.", ms);
        sandbox.pass(ms);
    }

    Yours follower(String terms) throws IOException {
        tell("A follower has entries of the terms [%s].", terms);
        return replication(terms, 3);
    }

    /** Returns the leader of the last entry's term. From lab 38 on, {@code lead} appends that entry itself. */
    Yours leader(String terms, int voters) throws IOException {
        var last = terms.lastIndexOf(' ') + 1;
        var leader = replication(terms.substring(0, last), voters);
        leader.call("lead", Integer.parseInt(terms.substring(last)));
        if (!termsOf(leader).equals(terms)) {
            leader.call("propose", request());
        }
        tell("Node 1 of %d leads term %s, with entries of the terms [%s].", voters, terms.substring(last), terms);
        return leader;
    }

    Yours replication(String terms, int voters) throws IOException {
        Yours.need("Replication", "journalEnd");
        var journal = closedLater(Yours.create("Journal", newFolder()));
        entries(terms).forEach(entry -> journal.call("append", entry));
        return Yours.create("Replication", journal, Yours.create("State"), voters);
    }

    /** Gives a follower an excerpt, and returns its answer. */
    Object send(Yours follower, int start, int termBefore, int committed, String terms) {
        return follower.call("accept", excerpt(start, termBefore, committed, terms));
    }

    Yours excerpt(int start, int termBefore, int committed, String terms) {
        tell("It gets an excerpt: start %d, termBefore %d, committed %d, entries [%s].", start, termBefore, committed, terms);
        return Yours.create("Excerpt", start, termBefore, committed, entries(terms));
    }

    /** Gives a leader the YES to an excerpt with the last of this many entries. */
    void confirm(Yours leader, int node, int count) {
        tell("Node %d accepts an excerpt whose end() is %d.", node, count);
        var journal = leader.part("journal");
        var start = Math.max(0, count - 1);
        var entries = IntStream.range(start, count).mapToObj(index -> journal.call("read", index)).toList();
        var sent = Yours.create("Excerpt", start, journal.call("termAt", start - 1), leader.call("committed"), entries);
        leader.call("onAccepted", node, sent);
    }

    static String termsOf(Yours replication) {
        return IntStream.range(0, (int) replication.call("size"))
            .mapToObj(index -> replication.part("journal").call("termAt", index).toString()).collect(Collectors.joining(" "));
    }

    static List<Object> entries(String terms) {
        return Stream.of(terms.split(" ")).filter(term -> !term.isEmpty())
            .map(term -> Yours.create("Entry", Integer.parseInt(term), request()).object()).toList();
    }

    /** Returns the bytes of a CreateTopics request. Without a topic, it changes nothing. */
    static byte[] request(String... topics) {
        var data = new CreateTopicsRequestData();
        Stream.of(topics).forEach(name -> data.topics().add(new CreatableTopic().setName(name).setNumPartitions(1)));
        return bytesOf(data, 4);
    }

    /** Returns a request with its header. */
    static byte[] bytesOf(ApiMessage data, int version) {
        var header = new RequestHeader(ApiKeys.forId(data.apiKey()), (short) version, "test", 1);
        return Utils.toArray(RequestUtils.serialize(header.data(), header.headerVersion(), data, (short) version));
    }
}
