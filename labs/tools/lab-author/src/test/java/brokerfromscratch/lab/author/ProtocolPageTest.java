package brokerfromscratch.lab.author;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import brokerfromscratch.lab.marks.StandIns;
import brokerfromscratch.testkit.outside.Needed;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Generates the marked parts of the page from the message definitions in the jar of kafka-clients, and tests the others. */
@DisplayName("The book's page on the protocol of the small broker")
class ProtocolPageTest {
    private static final Path PAGE = Path.of("../../../book/protocol.adoc");
    private static final String END = "// end of the generated lines";
    private static final ObjectMapper JSON = new ObjectMapper().enable(JsonParser.Feature.ALLOW_COMMENTS);

    @Test
    @DisplayName("has the versions that the checks need, Kafka's fields for them, and each error that the chapters name")
    void generated() throws IOException {
        var page = with(Files.readString(PAGE).replace("\r\n", "\n"), "versions", versions());
        page = with(page, "headers", listing(fields("RequestHeader", 1, 1), fields("ResponseHeader", 0, 0)));
        for (var needed : Needed.ALL) {
            page = with(page, needed.api().name, messages(needed));
        }
        page = with(page, Needed.FOR_CHALLENGE.api().name, messages(Needed.FOR_CHALLENGE));
        page = with(page, "errors", errors(with(page, "errors", "")));
        if (Boolean.getBoolean("protocol.update")) {
            Files.writeString(PAGE, page);
        }

        assertThat(PAGE).as("book/protocol.adoc is stale; run: mvn verify -Pgenerate").usingCharset(UTF_8).hasContent(page);
    }

    @Test
    @DisplayName("has each field of a batch where Kafka writes it")
    void batch() throws IOException {
        var records = MemoryRecords.withIdempotentRecords(100, Compression.NONE, 200, (short) 3, 400, 5,
            new SimpleRecord(6_000, new byte[1]), new SimpleRecord(7_000, new byte[1]));
        var bytes = Utils.toArray(records.buffer());
        var crc = new CRC32C();
        crc.update(bytes, 21, bytes.length - 21);

        var found = new HashMap<String, Long>();
        for (var line : block(PAGE, "batch-fields")) {
            var words = line.strip().split(" +(int)?");             // the position, the name, and the number of bits
            var position = Integer.parseInt(words[0]);
            found.put(words[1], new BigInteger(1, bytes, position, Integer.parseInt(words[2]) / Byte.SIZE).longValue());
        }

        assertThat(found).containsOnly(entry("BaseOffset", 100L), entry("Length", bytes.length - 12L),
            entry("PartitionLeaderEpoch", 5L), entry("Magic", 2L), entry("Crc", crc.getValue()), entry("Attributes", 0L),
            entry("LastOffsetDelta", 1L), entry("BaseTimestamp", 6_000L), entry("MaxTimestamp", 7_000L),
            entry("ProducerId", 200L), entry("ProducerEpoch", 3L), entry("BaseSequence", 400L), entry("RecordCount", 2L));
    }

    @Test
    @DisplayName("has the bytes with which Kafka refuses a version of ApiVersions")
    void refusal() throws IOException {
        var response = new ApiVersionsResponseData().setErrorCode(Errors.UNSUPPORTED_VERSION.code());
        response.apiKeys().add(new ApiVersionsResponseData.ApiVersion().setApiKey(ApiKeys.API_VERSIONS.id));
        var bytes = Utils.toArray(
            RequestUtils.serialize(new ResponseHeaderData().setCorrelationId(7), (short) 0, response, (short) 0));

        var shown = block(PAGE, "refusal").stream().map(line -> line.split("  ")[0].replace(" ", ""))
            .collect(Collectors.joining());

        assertThat(shown).isEqualTo(HexFormat.of().toHexDigits(bytes.length) + HexFormat.of().formatHex(bytes));
    }

    @Test
    @DisplayName("agrees with chapter 31, whose bytes are the first request of Kafka's Admin")
    void firstRequest() throws IOException {
        try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + listener.getLocalPort(),
                "client.id", "adminclient-1"));
            try (var connection = listener.accept()) {
                var shown = bytesIn("31-own-topics", "first-bytes");
                assertThat(connection.getInputStream().readNBytes(Integer.BYTES)).isEqualTo(Arrays.copyOf(shown, Integer.BYTES));
                assertThat(connection.getInputStream().readNBytes(shown.length - Integer.BYTES))
                    .isEqualTo(Arrays.copyOfRange(shown, Integer.BYTES, shown.length));
            } finally {
                admin.close(Duration.ZERO);
            }
        }
    }

    @Test
    @DisplayName("agrees with chapter 32, whose bytes are a batch as Kafka writes it")
    void batchInChapter() throws IOException {
        var records = MemoryRecords.withIdempotentRecords(Compression.NONE, 42, (short) 0, 0,
            new SimpleRecord(1_800_000_000_000L, Utils.utf8("c-1"), Utils.utf8("-18.1")),
            new SimpleRecord(1_800_000_000_002L, Utils.utf8("c-3"), Utils.utf8("-18.4")));

        assertThat(bytesIn("32-own-records", "batch-bytes")).isEqualTo(Utils.toArray(records.buffer()));
    }

    private static byte[] bytesIn(String chapter, String anchor) throws IOException {
        return HexFormat.of().parseHex(block(PAGE.resolveSibling("chapters/" + chapter + ".adoc"), anchor).stream()
            .map(line -> line.split("  ")[0].replace(" ", "")).collect(Collectors.joining()));
    }

    /** Returns the lines of the listing with this anchor. */
    private static List<String> block(Path page, String anchor) throws IOException {
        return Files.readAllLines(page).stream().dropWhile(line -> !line.equals("[#" + anchor + "]")).skip(2)
            .takeWhile(line -> !line.equals("----")).toList();
    }

    private static String with(String page, String part, String text) {
        var mark = "// generated: " + part + "\n";
        assertThat(page).contains(mark);
        var begin = page.indexOf(mark) + mark.length();
        return page.substring(0, begin) + text + page.substring(page.indexOf(END, begin));
    }

    private static String versions() {
        return Needed.ALL.stream().map(each -> "|%d |%s |%d |%s |%d\n".formatted(each.lab(), each.api().name, each.api().id,
                each.least().replaceAll("(the )?versions? ", ""), each.highest()))
            .collect(Collectors.joining("", "[%autowidth]\n|===\n|Lab |Request |Key |At least |Up to\n\n", "|===\n"));
    }

    private static String errors(String page) throws IOException {
        var texts = new StringBuilder(page);
        try (var chapters = Files.newDirectoryStream(PAGE.resolveSibling("chapters"), "3[1-8]-*.adoc")) {
            for (var chapter : chapters) {
                texts.append(StandIns.removedFrom(Files.readString(chapter)));     // those are generated after this page
            }
        }
        var words = Set.copyOf(Arrays.asList(texts.toString().split("\\W+")));
        return Stream.of(Errors.values()).filter(error -> error == Errors.NONE || words.contains(error.name()))
            .map(error -> "%2d  %s\n".formatted(error.code(), error.name())).collect(Collectors.joining("", "----\n", "----\n"));
    }

    private static String messages(Needed needed) throws IOException {
        var api = needed.api();
        var flexible = definition(api.name + "Request").get("flexibleVersions").asText();
        var note = has(flexible, needed.highest()) ? " It is <<flexible,flexible>> from version %s on.".formatted(
            flexible.replace("+", "")) : "";
        var span = api.oldestVersion() == needed.highest() ? "version " + needed.highest()
            : "versions %d to %d".formatted(api.oldestVersion(), needed.highest());
        return "Key %d, %s.%s\n\n".formatted(api.id, span, note) + listing(
            fields(api.name + "Request", api.oldestVersion(), needed.highest()),
            fields(api.name + "Response", api.oldestVersion(), needed.highest()));
    }

    private static String listing(List<String> request, List<String> response) {
        return "----\nRequest\n%s\n\nResponse\n%s\n----\n".formatted(String.join("\n", request), String.join("\n", response));
    }

    private static List<String> fields(String name, int oldest, int highest) throws IOException {
        var message = definition(name);
        return new Message(message, IntStream.rangeClosed(oldest, highest).boxed().toList()).lines(message.get("fields"), "  ");
    }

    private static JsonNode definition(String name) throws IOException {
        try (var json = ApiKeys.class.getResourceAsStream("/common/message/" + name + ".json")) {
            return JSON.readTree(json);
        }
    }

    /** The definitions write a range as "3+", "0-12" or "none". */
    private static boolean has(String range, int version) {
        var ends = Pattern.compile("\\d+").matcher(range).results().map(number -> Integer.valueOf(number.group())).toList();
        return !ends.isEmpty() && ends.get(0) <= version && (range.endsWith("+") || version <= ends.get(ends.size() - 1));
    }

    private record Message(JsonNode definition, List<Integer> versions) {
        /** Leaves out the tagged fields, because a broker may skip all of them. */
        List<String> lines(JsonNode fields, String indent) {
            var lines = new ArrayList<String>();
            for (var field : fields) {
                if (!in(field, "versions").isEmpty() && !field.has("tag")) {
                    var inner = innerFields(field);
                    var type = (inner.isEmpty() ? field.get("type").asText() : "[]")
                        + (in(field, "nullableVersions").isEmpty() ? "" : "?");
                    lines.add("%s%s %s%s%s".formatted(indent, field.get("name").asText(), type, value(field), when(field)));
                    lines.addAll(lines(inner, indent + "  "));
                }
            }
            return lines;
        }

        private JsonNode innerFields(JsonNode field) {
            for (var shared : definition.path("commonStructs")) {
                if (field.get("type").asText().equals("[]" + shared.get("name").asText())) {
                    return shared.get("fields");
                }
            }
            return field.path("fields");
        }

        private String value(JsonNode field) {
            var value = field.path("default").asText();
            var isResponse = definition.get("type").asText().equals("response");
            return isResponse && !Set.of("", "0", "false").contains(value) ? " = " + value : "";
        }

        private String when(JsonNode field) {
            var present = in(field, "versions");
            var last = present.get(present.size() - 1);
            if (present.equals(versions)) {
                return "";
            }
            return "  v" + present.get(0) + (versions.contains(last + 1) ? "-" + last : "+");
        }

        private List<Integer> in(JsonNode field, String range) {
            return versions.stream().filter(version -> has(field.path(range).asText(), version)).toList();
        }
    }
}
