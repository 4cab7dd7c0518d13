package minibroker;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import minibroker.record.BatchBuilder;
import minibroker.record.TransactionMarker;
import minibroker.segment.SegmentNames;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
@DisplayName("As a read-committed consumer sees it,")
class RepairTest {
    private static final TopicPartition PARTITION = new TopicPartition("my-readings", 1);
    private static final String KEPT = "cut-records/" + PARTITION;

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    @TempDir
    private Path data;
    private EmbeddedBroker broker;

    @BeforeEach
    void createTopic() throws Exception {
        start();
        try (var admin = Admin.create(Map.of("bootstrap.servers", address()))) {
            admin.createTopics(List.of(new NewTopic(PARTITION.topic(), 2, (short) 1))).all().get();
        }
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    @DisplayName("a start serves what follows a gap, but no transaction whose marker may have been in it")
    void gap() throws IOException {
        stop();
        write(PARTITION.toString(), 0, plain("before"), inTransaction(7, "in doubt"), inTransaction(8, "would hang"));
        write(PARTITION.toString(), 100, inTransaction(7, "after"), marker(7, true));

        start();

        assertThat(values()).isEqualTo("before, after");
    }

    @Test
    @DisplayName("a file that is damaged while the broker runs is an error, and not an endless wait")
    void damagedWhileRunning() throws IOException {
        stop();
        var file = Path.of(write(PARTITION.toString(), 0, plain("first"), plain("second")));
        start();
        assertThat(values()).isEqualTo("first, second");

        Files.write(file, new byte[(int) Files.size(file)], StandardOpenOption.WRITE);

        assertThatThrownBy(this::read).hasMessageContaining("corrupt message");
    }

    @Test
    @DisplayName("--resend takes a file with the name that a start gives it")
    void salvaged() throws IOException {
        var file = Path.of(write(KEPT, 260, plain("kept")));
        var named = Files.move(file, file.resolveSibling("00000000000000000260.1798378800000.salvaged.log"));

        assertThat(resend(named.toString())).isZero();

        assertThat(values()).isEqualTo("kept");
    }

    @Test
    @DisplayName("--resend changes no key, value, header or timestamp")
    void unchanged() throws IOException {
        var headers = new Header[] {new RecordHeader("trace", new byte[] {-1, 0}), new RecordHeader("trace", null)};
        var records = new SimpleRecord[] {new SimpleRecord(5, new byte[] {'\t', -2}, new byte[] {-1, '\n', 0}, headers),
            new SimpleRecord(3, null, "null".getBytes(ISO_8859_1)), new SimpleRecord(4, new byte[0], null),
            new SimpleRecord(6, null, new byte[2 << 20])};

        assertThat(resend(write(KEPT, 100, MemoryRecords.withRecords(Compression.gzip().build(), records).buffer()))).isZero();

        assertThat(read()).map(each -> new SimpleRecord(each.timestamp(), each.key(), each.value(), each.headers().toArray()))
                .containsExactly(records);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"skip | committed, plain", "send | committed, open, plain"})
    @DisplayName("--resend skips aborted records, and sends nothing until the operator has decided about open transactions")
    void transactions(String choice, String expected) throws IOException {
        var first = write(KEPT, 100, inTransaction(7, "aborted"), inTransaction(8, "committed"), marker(7, false));
        var second = write(KEPT, 103, inTransaction(7, "open"), marker(8, true), plain("plain"));

        assertThat(resend(second, first)).isOne();
        assertThat(resend(second, first, "--undecided", choice)).isZero();

        assertThat(values()).isEqualTo(expected);
        assertThat(output.toString(UTF_8)).contains("1 record(s) belong to transactions", "skipped 1 aborted");
    }

    @Test
    @DisplayName("--resend continues after damage, which may have been an abort marker")
    void damage() throws IOException {
        var file = write(KEPT, 100, inTransaction(7, "aborted"), marker(7, false).put(70, (byte) 99),
                inTransaction(7, "committed"), marker(7, true));

        assertThat(resend(file, "--undecided", "skip")).isZero();

        assertThat(values()).isEqualTo("committed");
        assertThat(output.toString(UTF_8)).contains("1 undecided record(s) and 78 damaged byte(s)");
    }

    @ParameterizedTest
    @CsvSource({"--to typo-0, 1, cannot find the topic typo", "--to my-readings-2, 1, no partition", "--to, 2, needs a value",
        "--to readings, 2, not the name of a partition", "missing.log, 2, not a readable file", "--undecided yes, 2, must be",
        "--undecided skip, 1, old offset 100 has failed", "--offsets 7-, 2, not a list", "--offsets 9-7, 2, ascending"})
    @DisplayName("--resend says why it fails")
    void failures(String arguments, int exitCode, String message) throws IOException {
        var tooLarge = write(KEPT, 100, plain("x".repeat(2 << 20)));

        assertThat(resend(tooLarge, arguments.split(" "))).isEqualTo(exitCode);

        assertThat(output.toString(UTF_8)).contains(message);
    }

    @ParameterizedTest
    @ValueSource(ints = {5_000, 50_000})
    @DisplayName("--resend fails if records are rejected, and the option that it prints sends exactly the missing ones")
    void rejected(int largeBytes) throws Exception {
        var values = IntStream.range(0, 100).mapToObj(i -> i + "x".repeat(i % 30 == 17 ? largeBytes : 0)).toList();
        var file = write(KEPT, 0, values.stream().map(RepairTest::plain).toArray(ByteBuffer[]::new));
        limitBatches(3_000);

        assertThat(resend(file)).isOne();
        assertThat(output.toString(UTF_8)).contains("83 of 100 record(s) were not acknowledged", "--offsets 17-99");
        limitBatches(100_000);
        assertThat(resend(file, "--offsets", "17-99")).isZero();

        assertThat(values().split(", ")).containsExactlyElementsOf(values);
    }

    private void limitBatches(int bytes) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry("max.message.bytes", "" + bytes), AlterConfigOp.OpType.SET);
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, PARTITION.topic());
        try (var admin = Admin.create(Map.of("bootstrap.servers", address()))) {
            admin.incrementalAlterConfigs(Map.of(topic, List.of(change))).all().get();
        }
    }

    private int resend(String file, String... more) {
        var arguments = new ArrayList<>(List.of(file, "--bootstrap-server", address()));
        arguments.addAll(List.of(more));
        return Resend.run(arguments, new PrintStream(output, true, UTF_8), new PrintStream(output, true, UTF_8));
    }

    private static ByteBuffer plain(String value) {
        return BatchBuilder.startingAt(0).append(1, null, value.getBytes(ISO_8859_1)).build();
    }

    private static ByteBuffer inTransaction(long producerId, String value) {
        return BatchBuilder.startingAt(0).producer(producerId, (short) 0, 0).transactional()
                .append(1, null, value.getBytes(ISO_8859_1)).build();
    }

    private static ByteBuffer marker(long producerId, boolean isCommit) {
        return new TransactionMarker(isCommit, 0).toBatch(producerId, (short) 0, 1);
    }

    /** Writes a segment whose batches begin at consecutive offsets, and returns its path. */
    private String write(String folder, long baseOffset, ByteBuffer... batches) throws IOException {
        var file = Files.createDirectories(data.resolve(folder)).resolve(SegmentNames.of(baseOffset, SegmentNames.LOG));
        try (var out = Files.newOutputStream(file)) {
            for (int i = 0; i < batches.length; i++) {
                out.write(Utils.toArray(batches[i].putLong(0, baseOffset + i)));
            }
        }
        return file.toString();
    }

    private String values() {
        return String.join(", ", read().stream().map(record -> new String(record.value(), ISO_8859_1)).toList());
    }

    private List<ConsumerRecord<byte[], byte[]>> read() {
        var settings = Map.<String, Object>of("bootstrap.servers", address(), "isolation.level", "read_committed",
                "auto.offset.reset", "earliest", "fetch.max.wait.ms", 10);
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(PARTITION));
            long end = consumer.endOffsets(List.of(PARTITION)).get(PARTITION);
            var records = new ArrayList<ConsumerRecord<byte[], byte[]>>();
            for (int polls = 0; polls < 1_000 && consumer.position(PARTITION) < end; polls++) {
                consumer.poll(Duration.ofMillis(50)).forEach(records::add);
            }
            return records;
        }
    }

    private void start() throws IOException {
        broker = EmbeddedBroker.start(BrokerConfig.of(Map.of("node.id", "1", "listeners", "PLAINTEXT://127.0.0.1:0",
                "log.dirs", data.toString(), "log.retention.ms", "-1")));
    }

    private String address() {
        return "127.0.0.1:" + broker.port();
    }
}
