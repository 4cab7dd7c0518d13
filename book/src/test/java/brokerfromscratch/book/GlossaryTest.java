package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A word of the glossary")
class GlossaryTest {
    private static final Path ROOT = Path.of(System.getProperty("book.root")).toAbsolutePath().normalize();
    private static final Pattern LINK = Pattern.compile("xref:\\.\\./glossary\\.adoc#([^\\[]+)\\[");
    private static final Pattern STEP = Pattern.compile("(?ms)^\\[#step-[^]]+]\\R=+ .*?(?=^== )");
    private static final Pattern ANSWER = Pattern.compile("(?ms)^====$.*?^====$");

    private Glossary glossary;

    @BeforeEach
    void read() throws IOException {
        glossary = Glossary.read(ROOT);
        assertThat(glossary.terms()).hasSizeGreaterThan(40);
    }

    @Test
    @DisplayName("is linked from each chapter of volume 2 that the glossary names for it, even if the steps are folded")
    void explained() throws IOException {
        for (var chapter : chapters().stream().filter(each -> !isOfTheSmallBroker(each)).toList()) {
            var number = chapter.getFileName().toString().substring(0, 2);
            var folded = withFoldedSteps(Sources.written(chapter));
            assertThat(links(folded)).as("chapter " + number).containsAll(glossary.terms().entrySet().stream()
                .filter(term -> term.getValue().chapters().contains(number)).map(term -> term.getKey()).toList());
        }
    }

    /** These chapters teach inside their steps, so folding doesn't count here. */
    @Test
    @DisplayName("names each chapter of the small broker that links it, and none that doesn't use it")
    void ofTheSmallBroker() throws IOException {
        for (var chapter : chapters().stream().filter(GlossaryTest::isOfTheSmallBroker).toList()) {
            var number = chapter.getFileName().toString().substring(0, 2);
            var text = Sources.written(chapter);
            var listed = new TreeMap<>(glossary.terms());
            listed.values().removeIf(term -> !term.chapters().contains(number));

            assertThat(listed.keySet()).as("terms that name chapter " + number).containsAll(links(text));
            links(text).forEach(listed::remove);
            listed.values().forEach(term -> assertThat(text).as("chapter " + number).containsIgnoringCase(term.name()));
        }
    }

    @Test
    @DisplayName("is printed in the thin volume only if that volume uses it")
    void thin() throws IOException {
        var texts = new TreeMap<>(Map.of("31-own-topics.adoc", "Zombies turn to xref:../glossary.adoc#acl[a rule]."));
        var page = Glossary.onlyUsedIn(texts, Files.readString(ROOT.resolve(Glossary.PAGE)));

        assertThat(Glossary.of(page).terms()).containsOnlyKeys("acl", "zombie");
        assertThat(page).contains("A denial wins. xref:chapters/31-own-topics.adoc[31] (vol.{nbsp}2: 27)", "explain or use them");
    }

    @Test
    @DisplayName("links the chapters that it names, or another page that explains it")
    void leadsOn() throws IOException {
        var entries = Files.readAllLines(ROOT.resolve(Glossary.PAGE)).stream().filter(line -> line.startsWith("[["));

        assertThat(entries).hasSize(glossary.terms().size()).allSatisfy(entry -> assertThat(entry).contains("xref:")
            .doesNotContainPattern("[.,] \\d\\d(,|$)").doesNotContainPattern("chapters/(\\d\\d)-\\S+\\[(?!\\1)\\d\\d]"));
    }

    @Test
    @DisplayName("is linked once in a chapter, where it is used first, and each link finds its word")
    void once() throws IOException {
        for (var chapter : chapters()) {
            assertThat(links(Sources.written(chapter))).as(chapter.toString())
                .doesNotHaveDuplicates().isSubsetOf(glossary.terms().keySet());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"active-active", "authentication", "authorization", "availability", "commit log", "compression",
        "consensus", "consumer lag", "dead letter queue", "delivery semantics", "disaster recovery", "durability",
        "event sourcing", "exactly-once semantics", "failover", "fault tolerance", "fsync", "hot partition", "ISR", "JBOD",
        "JMX", "KRaft", "KTable", "latency", "log compaction", "mTLS", "network partition", "page cache",
        "partition reassignment", "poison pill", "preferred leader", "rack awareness", "replication factor", "rolling upgrade",
        "RPO", "RTO", "schema evolution", "split brain", "static membership", "stream-table duality", "throughput",
        "tiered storage", "tumbling window", "two-phase commit", "under-replicated", "write-ahead log", "zero-copy",
        "zombie fencing", "least privilege", "log directory", "ordering guarantee", "poll loop", "rebalance listener"})
    @DisplayName("exists for each word of the trade, and names a chapter that teaches it")
    void ofTheTrade(String word) {
        assertThat(glossary.terms().values()).anyMatch(term -> term.name().equals(word) && !term.chapters().isEmpty());
    }

    @Test
    @DisplayName("stays in a deck, without its link")
    void inDecks() {
        assertThat(Glossary.withoutLinks("one <a href=\"../glossary.html#turn\">turn</a> of <a href=\"../answers.html\">it</a>"))
            .isEqualTo("one turn of <a href=\"../answers.html\">it</a>");
    }

    private static boolean isOfTheSmallBroker(Path chapter) {
        return chapter.getFileName().toString().contains("-own-");
    }

    /** Of a folded step, only the answers to its questions are left. */
    private static String withFoldedSteps(String text) {
        return STEP.matcher(text).replaceAll(step -> Matcher.quoteReplacement(
            ANSWER.matcher(step.group()).results().map(MatchResult::group).collect(Collectors.joining("\n"))));
    }

    private static List<String> links(String text) {
        return LINK.matcher(text).results().map(link -> link.group(1)).toList();
    }

    private static List<Path> chapters() throws IOException {
        try (Stream<Path> files = Files.list(ROOT.resolve("book/chapters"))) {
            return files.filter(file -> file.toString().endsWith(".adoc")).sorted().toList();
        }
    }
}
