package minibroker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.regex.Pattern;
import minibroker.segment.SegmentNames;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;

/**
 * The arguments of {@link Resend}.
 *
 * @param files     in the order of their offsets
 * @param client    the settings of Kafka's clients
 * @param undecided "send", "skip", or null
 * @param offsets   which of the old offsets are wanted
 */
record ResendOptions(List<Path> files, TopicPartition target, Properties client, String undecided, LongPredicate offsets) {
    static final String USAGE = """
            usage: java -jar mini-broker.jar --resend FILE... --bootstrap-server HOST:PORT [OPTIONS]
            Sends the records in files of cut-records again, except those of aborted transactions.
              --undecided send|skip    for records of transactions whose end is not in the files
              --to TOPIC-PARTITION     such as readings-0; by default, the name of the files' folder
              --offsets LIST           only the records with these old offsets, such as 17,47-99
              --command-config FILE    more settings of the client, such as those for TLS and SASL""";

    private static final List<String> OPTIONS =
            List.of("--bootstrap-server", "--undecided", "--to", "--offsets", "--command-config");
    private static final Pattern PARTITION = Pattern.compile("(.+)-(\\d{1,9})");

    /** @throws IllegalArgumentException if the arguments are wrong; the message says why */
    static ResendOptions parse(List<String> arguments) throws IOException {
        var options = new HashMap<String, String>();
        var files = new TreeSet<Path>();
        for (var rest = arguments.iterator(); rest.hasNext(); ) {
            var word = rest.next();
            if (word.startsWith("--")) {
                require(OPTIONS.contains(word), "there is no option " + word);
                require(rest.hasNext(), word + " needs a value");
                options.put(word, rest.next());
            } else {
                files.add(logFile(word));
            }
        }
        require(files.stream().map(Path::getParent).distinct().count() == 1, "name one or more files of the same folder");
        require(options.getOrDefault("--undecided", "skip").matches("send|skip"), "--undecided must be send or skip");
        var target = options.getOrDefault("--to", String.valueOf(files.first().getParent().getFileName()));
        var list = options.get("--offsets");
        LongPredicate offsets = list == null ? offset -> true : OffsetRanges.parse(list)::contains;
        return new ResendOptions(List.copyOf(files), partition(target), client(options), options.get("--undecided"), offsets);
    }

    private static Path logFile(String word) {
        var file = Path.of(word).toAbsolutePath().normalize();
        require(Files.isRegularFile(file) && Files.isReadable(file), word + " is not a readable file");
        require(SegmentNames.baseOffsetOf(file.getFileName().toString()).isPresent() && word.endsWith(SegmentNames.LOG),
                "the name of " + word + " must begin with an offset of 20 digits, and end with .log");
        return file;
    }

    private static TopicPartition partition(String name) {
        var parts = PARTITION.matcher(name);
        require(parts.matches(), name + " is not the name of a partition; use --to TOPIC-PARTITION");
        return new TopicPartition(parts.group(1), Integer.parseInt(parts.group(2)));
    }

    private static Properties client(Map<String, String> options) throws IOException {
        require(options.containsKey("--bootstrap-server"), "--bootstrap-server is missing");
        var file = options.get("--command-config");
        require(file == null || Files.isReadable(Path.of(file)), file + " is not a readable file");
        var settings = file == null ? new Properties() : Utils.loadProps(file);
        settings.put("bootstrap.servers", options.get("--bootstrap-server"));
        return settings;
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
