package brokerfromscratch.lab.slips;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.pieces.ChangedPieces;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.Pieces;
import brokerfromscratch.lab.project.Stop;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The comparison with the guided way")
class ComparisonTest {
    private static final Path MODULE = Path.of("../../../solutions/31-38-own-broker");
    private static final Pieces OURS = Pieces.read(MODULE);
    private static final GuidedWay BOOK = new GuidedWay(OURS);
    private static final String MATCHES = "The code that the book gives you matches.";

    @TempDir
    private Path sources;
    private Map<String, String> project = OURS.programAfter(31, 1);
    private Set<String> revised = Set.of();

    @ParameterizedTest
    @DisplayName("shows the file, the line and the piece of a slip, with the reader's line above ours")
    @CsvSource(delimiter = '|', textBlock = """
        Server | server-serve  | response != null           | response == null
        Frames | write-frame   | out.write(frame);          | out.write(frame)
        Frames | write-frame   | void write(                | void wirte(
        Server | server-accept | var socket =               | var sokcet =
        Frames | frames        | class Frames               | class Frame
        Server | server-accept | serve(socket, handler)     | serve(listener, handler)
        Server | server        | java.net.InetSocketAddress | other.InetSocketAddress
        """)
    void slip(String file, String piece, String right, String wrong) throws IOException {
        var line = edit(file, right, wrong);

        assertThat(afterFailureOf(31, 1))
            .containsSubsequence(file + ".java:" + line + ", " + piece(31, piece), "yours", wrong, " ours", right, "\n");
    }

    @Test
    @DisplayName("finds a lost brace where it belongs, and not where javac misses it")
    void brace() throws IOException {
        var line = edit("Server", "handler)).start();\n    }", "handler)).start();");

        assertThat(afterFailureOf(31, 1)).contains("Server.java:" + line, "missing after this line", "ours   }");
    }

    @Test
    @DisplayName("says where a line belongs that is in the wrong place")
    void moved() throws IOException {
        var line = edit("Frames", "out.flush();", "");
        edit("Frames", "out.writeInt(", "out.flush(); out.writeInt(");

        assertThat(afterFailureOf(31, 1)).contains("comes after your line " + (line - 1), "yours  out.flush();");
    }

    @ParameterizedTest
    @DisplayName("ignores style, local names, prints, helpers, the order of members, and how the editor saves")
    @CsvSource({"UTF-8, true", "UTF-16LE, true", "windows-1252, false"})
    void taste(Charset encoding, boolean hasBom) throws IOException {
        var text = (hasBom ? "\ufeff" : "") + """
            package ownbroker;
            import java.io.*;
            class Frames {
                static void write(String text) { }      // my own "overload
                static void write(final java.io.DataOutputStream to, byte[] bytes)
                    throws IOException
                {
                    to.writeInt( bytes.length ); to.write(bytes); /* now! */ to.flush();
                }
                static byte[] read(DataInputStream in) throws IOException {
                    int l\u00e4nge = in.readInt();
                    System.out.println("got " + l\u00e4nge);
                    if (l\u00e4nge < 0 || l\u00e4nge > MAX_BYTES) throw new IOException("too long: " + l\u00e4nge + " B");
                    byte[] all = in.readNBytes(l\u00e4nge);
                    if (all.length < l\u00e4nge) { throw new EOFException(); }
                    return all;
                }
                static final int MAX_BYTES = 100 * 1_024 * 1_024;
            }
            """.replace("    ", "\t").replace("\n", "\r\n");
        Files.writeString(Folders.fill(sources, project).resolve("ownbroker/Frames.java"), text, encoding);

        assertThat(BOOK.compare(sources, new Occasion(Occasion.Kind.REQUEST, 31, 1, ""), revised, Optional.empty()))
            .hasSize(2).endsWith("  " + MATCHES);
    }

    @Test
    @DisplayName("ignores module imports, unnamed variables, Markdown comments and IO.println")
    void java25() throws IOException {
        project.replaceAll((_, text) -> text.replaceAll("(import java\\..*\n)+", "import module java.base;\n")
            .replaceAll("/\\*\\* (.*) \\*/", "/// $1"));
        edit("Frames", "out.flush();", "out.flush(); IO.println(frame.length);");
        edit("Server", "SocketException e)", "SocketException _)");

        assertThat(afterFailureOf(31, 1)).contains(MATCHES);
    }

    @Test
    @DisplayName("tells a skipped piece from one that isn't reached yet")
    void skipped() throws IOException {
        project = OURS.programAfter(OURS.named(31, "server"));
        edit("Frames", String.join("\n", OURS.named(31, "write-frame").added()), "");

        assertThat(afterFailureOf(31, 1))
            .contains(piece(31, "write-frame") + ": skipped?", "haven't reached " + piece(31, "server-accept"));
    }

    @Test
    @DisplayName("doesn't take a later case of a switch for a misspelling of a skipped one")
    void skippedCase() throws IOException {
        project = OURS.programAfter(31, 3);
        edit("Broker", "case CREATE_TOPICS -> topics.create(request);", "");

        assertThat(afterFailureOf(31, 3)).contains(piece(31, "handle-create") + ": skipped?").doesNotContain("yours", "reached");
    }

    @Test
    @DisplayName("accepts a reader who is ahead of the failing step")
    void ahead() throws IOException {
        project = OURS.programAfter(34, 2);

        assertThat(afterFailureOf(31, 1)).contains(MATCHES);
    }

    @Test
    @DisplayName("names a stub, points to an answer if all else matches, and never shows ours")
    void tasks() throws IOException {
        project = OURS.withStubs().programAfter(33, 3);
        assertThat(afterFailureOf(33, 3)).contains("originalOf is still the stub").doesNotContain("ours ");

        project = OURS.withAlternatives().programAfter(33, 3);
        assertThat(afterFailureOf(33, 3)).contains(MATCHES, "look at your answer in originalOf").doesNotContain("ours ");

        project = OURS.programAfter(33, 3);
        edit("Sequences", ".findFirst();", ".findFirst()");
        assertThat(afterFailureOf(33, 3)).isBlank();
    }

    @Test
    @DisplayName("compares a given method until a task replaces it")
    void beforeTask() throws IOException {
        project = OURS.programAfter(36, 2);
        edit("Election", "!supportedAtMs.isEmpty()", "supportedAtMs.size() > 1");

        assertThat(afterFailureOf(36, 2)).contains("supportedAtMs.size() > 1").doesNotContain("answer in hasMajority");
    }

    @Test
    @DisplayName("puts the failing step before older differences, and fits on a screen")
    void olderDifferences() throws IOException {
        project = OURS.programAfter(33, 2);
        project.replaceAll((name, text) -> text.replace("ArrayList", "LinkedList").replace("1024", "1000")
            .replace("< 0", "<= 0"));
        edit("Journal", "file.length() > end()", "file.length() < end()");

        var text = afterFailureOf(33, 2);
        assertThat(text).containsSubsequence("< end()", "more.");
        assertThat(text.lines()).hasSizeLessThan(16).allMatch(line -> line.length() < 80);
    }

    @Test
    @DisplayName("shows a struck line that was left in, even if its piece prints that line again")
    void struckLine() throws IOException {
        project = OURS.programAfter(31, 3);
        edit("Broker", "synchronized (topics)", "response = handle(request);\nsynchronized (topics)");

        assertThat(afterFailureOf(31, 3)).contains(piece(31, "lock") + ": the piece removes this line")
            .doesNotContain(MATCHES, "your answer");
    }

    @ParameterizedTest
    @DisplayName("shows an old signature or an old method that was left in")
    @CsvSource(delimiter = '|', textBlock = """
        Partition | MemoryRecords read( | MemoryRecords read(long offset) {
        Broker    | byte[] answer(      | Broker(Node self) { this.metadata = new MetadataRequests(self); }
        """)
    void leftOver(String file, String place, String old) throws IOException {
        project = OURS.programAfter(32, 3);
        edit(file, place, old + "\n" + place);

        assertThat(afterFailureOf(32, 3)).contains("yours  " + old).doesNotContain(MATCHES, " ours ");
    }

    @Test
    @DisplayName("names the newer piece if the lines of two pieces have changed places")
    void misplacedPiece() throws IOException {
        project = OURS.programAfter(33, 3);
        var lines = String.join("\n", OURS.named(33, "append-once").added());
        edit("Partition", lines, "");
        edit("Partition", "return batch.baseOffset();", lines + "\nreturn batch.baseOffset();");

        assertThat(afterFailureOf(33, 3)).containsOnlyOnce(piece(33, "append-once") + ":").doesNotContain("chapter 32");
    }

    @ParameterizedTest
    @DisplayName("reports a renamed field, method or class once, and after a slip")
    @CsvSource({"byName, topicMap", "partitionCount, sizeOf", "MetadataRequests, Describer"})
    void renaming(String ours, String theirs) throws IOException {
        project = OURS.programAfter(31, 3);
        edit("Frames", "out.flush();", "");
        project.replaceAll((name, text) -> text.replaceAll("\\b" + ours + "\\b", theirs));
        project.put("ownbroker/Describer.java", project.remove("ownbroker/MetadataRequests.java"));

        assertThat(afterFailureOf(31, 3)).containsOnlyOnce("yours").containsSubsequence("out.flush();", "yours", theirs);
    }

    @Test
    @DisplayName("shows an import that hides one of the project's classes")
    void hidingImport() throws IOException {
        project = OURS.programAfter(33, 1);
        edit("Journal", "import java.util.List;", "import java.util.List;\nimport java.util.Map.Entry;");

        assertThat(afterFailureOf(33, 1)).contains("Journal.java:", "yours  import java.util.Map.Entry;").doesNotContain(MATCHES);
    }

    @Test
    @DisplayName("accepts an answer's own modifiers, imports, fields and helpers, and the lines that initialize them")
    void untidyAnswer() throws IOException {
        project = OURS.programAfter(36, 3);
        edit("Election", "import java.util.Map;", "import java.util.Map;\nimport java.util.Map.Entry;");
        edit("Election", "private boolean hasMajority() {", """
            private final int needed;
            static { System.setProperty("tried", "yes"); }
            private boolean hasMajority(long count) { return count >= needed; }
            synchronized boolean hasMajority() {""");
        edit("Election", "if (Files.exists(file))", "var half = voters / 2; needed = half + 1; if (Files.exists(file))");
        edit("ReadRequests", "State state) {", "State state) { static int fetches;");

        assertThat(afterFailureOf(36, 3)).contains(MATCHES, "look at your answer in hasMajority");
    }

    @Test
    @DisplayName("doesn't offer the method that a task replaces as the fix for a syntax error in the answer")
    void brokenAnswer() throws IOException {
        project = OURS.programAfter(36, 3);
        edit("Election", "1 + others > voters / 2;", "1 + supportedAtMs.size() > voters / 2");

        assertThat(afterFailureOf(36, 3)).isBlank();
    }

    @Test
    @DisplayName("says once that pieces have changed since an earlier release, and shows only the slips in other pieces")
    void earlierRelease() throws IOException {
        project = OURS.programAfter(33, 1);
        edit("Journal", "tryLock(Long.MAX_VALUE - 1, 1, false)", "tryLock()");
        edit("Partition", "var batches =", "if (offset < 0 || offset > endOffset()) { "
            + "throw Errors.OFFSET_OUT_OF_RANGE.exception(); } var batches =");
        assertThat(afterFailureOf(33, 1)).contains("tryLock()").doesNotContain("earlier release");

        revised = ChangedPieces.read(MODULE).possiblyAfter(0);
        assertThat(afterFailureOf(33, 1)).containsOnlyOnce("earlier release").doesNotContain("yours", MATCHES);

        edit("Frames", "out.flush();", "");
        assertThat(afterFailureOf(33, 1)).contains("out.flush();");
    }

    @Test
    @DisplayName("doesn't take an earlier release's longer method for a piece of a later step")
    void earlierLongerMethod() throws IOException {
        project = OURS.programAfter(36, 2);
        edit("Election", "checkTimer();", "if (role != Role.LEADER && State.nowMs() > deadlineMs) { "
            + "setVote(term + 1, self); become(Role.CANDIDATE, Cluster.NOBODY); restartTimer(); }");
        revised = ChangedPieces.read(MODULE).possiblyAfter(0);

        assertThat(afterFailureOf(36, 2)).contains("earlier release").doesNotContain("Role.FOLLOWER");
    }

    @Test
    @DisplayName("knows each piece in the list of changes, and applies only the later releases' entries")
    void listOfChanges() throws IOException {
        var changes = ChangedPieces.read(MODULE);

        assertThat(changes.possiblyAfter(0)).contains("31-validate").isSubsetOf(OURS.all().stream().map(Piece::id).toList());
        assertThat(changes.after(changes.latest())).isEmpty();
    }

    @Test
    @DisplayName("is quiet for an empty project, and for another design with our file names")
    void anotherDesign() throws IOException {
        project = OURS.programAfter(31, 0);
        assertThat(afterFailureOf(31, 1)).isBlank();

        edit("Main", "Exception {", "Exception { new Server(Config.load(arguments[0])).run();");
        project.put("ownbroker/Server.java", "final class Server { void run() { while (true) { selector.select(); } } }");
        assertThat(afterFailureOf(31, 1)).isBlank();
    }

    @Test
    @Tag("long")
    @DisplayName("finds no difference wherever the book runs the program, even with other answers")
    void everyRun() throws IOException {
        var theirs = OURS.withAlternatives();
        for (var piece : theirs.all().stream().filter(Piece::runs).toList()) {
            project = theirs.programAfter(piece);

            assertThat(afterFailureOf(piece.lab(), piece.step())).as(piece.name()).doesNotContain("ours ")
                .containsAnyOf(MATCHES, "You haven't reached piece " + (piece.number() + 1) + " yet");
        }
    }

    @Test
    @DisplayName("blames an edit to supplied code only if our answers fail there, too")
    void blame() throws IOException {
        project = new TreeMap<>(OURS.withAlternatives().programAfter(32, 2));
        edit("Partition", "onlyBatchOf(records);", "onlyBatchOf(records); if (batch.sizeInBytes() > 9999) { return -1; }");

        assertThat(taskByTask(WithOurAnswers.PASSES)).contains("your answer in batchesFrom").doesNotContain("restore", "9999");
        assertThat(taskByTask(WithOurAnswers.UNKNOWN)).contains("your answer in batchesFrom").doesNotContain("restore", "9999");
        assertThat(taskByTask(WithOurAnswers.FAILS)).contains("Partition.java", "restore").doesNotContain("batchesFrom");
    }

    @Test
    @DisplayName("is left out if supplied code has an open stub")
    void onlyStub() throws IOException {
        project = OURS.withStubs().programAfter(32, 2);

        assertThat(taskByTask(WithOurAnswers.FAILS)).startsWith("Your turn: batchesFrom").doesNotContain("Compared", "piece");
    }

    @Test
    @DisplayName("says only where the project is, after a check of a step that hasn't been supplied")
    void checkAhead() throws IOException {
        project = OURS.withAlternatives().programAfter(32, 2);

        for (var later : List.of(new Stop(32, 3), new Stop(32, Occasion.WHOLE_LAB), new Stop(33, 1))) {
            assertThat(taskByTask(new Occasion(Occasion.Kind.FAILED_CHECK, later.lab(), later.step(), "")))
                .contains("at step 32.2").doesNotContain("answer");
        }
        assertThat(taskByTask(new Occasion(Occasion.Kind.FAILED_CHECK, 31, Occasion.WHOLE_LAB, ""))).contains("your answer");
    }

    private String taskByTask(WithOurAnswers trial) throws IOException {
        return taskByTask(new Occasion(Occasion.Kind.FAILED_CHECK, 32, 2, "", () -> trial));
    }

    private String taskByTask(Occasion occasion) throws IOException {
        var supplied = new GuidedWay.Supplied(new Stop(32, 2), "./lab start 32 2", Set.of());
        return String.join("\n", BOOK.compare(Folders.fill(sources, project), occasion, revised, Optional.of(supplied)));
    }

    /** Returns the line of the change. */
    private long edit(String file, String old, String replacement) {
        var name = "ownbroker/" + file + ".java";
        var text = project.get(name);
        assertThat(text).containsOnlyOnce(old);
        project.put(name, text.replace(old, replacement));
        return text.substring(0, text.indexOf(old) + 1).lines().count();
    }

    private String afterFailureOf(int lab, int step) throws IOException {
        var occasion = new Occasion(Occasion.Kind.FAILED_CHECK, lab, step, "");
        return String.join("\n", BOOK.compare(Folders.fill(sources, project), occasion, revised, Optional.empty())) + "\n";
    }

    private static String piece(int lab, String name) {
        return "piece " + OURS.named(lab, name).number();
    }
}
