package brokerfromscratch.lab.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A compiler error in a topology")
class StreamTypesTest {
    private static final Compilation COMPILATION = new Compilation();
    private static final String SOURCE = """
        import org.apache.kafka.common.serialization.*;
        import org.apache.kafka.streams.*;
        import org.apache.kafka.streams.kstream.*;
        class Chain {
            void add(KStream<String, String> stream, KTable<String, String> table, KTable<Windowed<String>, Long> hours) {
                %s;
            }
        }
        """;

    @ParameterizedTest
    @DisplayName("is explained in terms of streams and tables")
    @CsvSource(delimiter = '|', textBlock = """
        table.to("out")                                                           | Call toStream() first
        stream.count()                                                            | must be grouped
        table.toStream().suppress(null)                                           | already a KStream
        stream.groupByKey().toStream()                                            | not yet combined
        table = table.toStream().to("out")                                        | returns nothing
        stream = table.mapValues(value -> value)                                  | a KStream is needed
        table = table.toStream()                                                  | a KTable is needed
        table.leftJoin(stream, (row, value) -> row)                               | the method on the KStream
        Materialized.as("name").withValueSerde(Serdes.Long())                     | its three types
        hours.toStream().to("out", Produced.with(Serdes.String(), Serdes.Long())) | the key is a Windowed
        new StreamsBuilder().stream("in").mapValues(line -> line.strip())         | builder.<String, String>stream
        stream.fitler(null)                                                       | misspelled
        """)
    void isExplained(String statement, String advice, @TempDir Path folder) throws IOException {
        var sources = Files.createDirectory(folder.resolve("sources"));
        Files.writeString(sources.resolve("Chain.java"), SOURCE.formatted(statement));
        var kafka = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> entry.contains("kafka-")).map(Path::of).toList();
        var errors = COMPILATION.compile(List.of(sources), kafka, folder.resolve("classes"));
        assertThat(String.join("\n", CompileError.show(errors, folder))).contains(advice);
    }
}
