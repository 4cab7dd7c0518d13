package brokerfromscratch.lab.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.brokers.NodeSettings;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.WrongUse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

@DisplayName("lab run --override")
class OverrideOptionTest {
    private static final Repository REPOSITORY = new Repository(Path.of("../../..").toAbsolutePath().normalize());

    @Test
    @DisplayName("adds its settings to the file of a broker, replaces those of lab run, and takes the last of two values")
    void addsSettings(@TempDir Path folder) throws IOException {
        var before = NodeSettings.alone(0).with(Map.of("min.insync.replicas", "2"));
        var file = before.write(folder.resolve("server.properties"));
        var option = checked(false, "min.insync.replicas=3", "num.partitions=2", "num.partitions=4", "log.cleanup.policy=",
            "group.share.delivery.count.limit=3", "listener.name.x.plain.sasl.jaas.config=M required user_a=\"ä\\=\";");

        var command = option.addedTo(properties -> List.of(properties.toString())).apply(file);

        var expected = new LinkedHashMap<>(before.toMap());
        expected.putAll(Map.of("min.insync.replicas", "3", "num.partitions", "4", "log.cleanup.policy", "",
            "group.share.delivery.count.limit", "3", "listener.name.x.plain.sasl.jaas.config", "M required user_a=\"ä\\=\";"));
        assertThat(command).containsExactly(file.toString());
        assertThat(NodeSettings.read(file).toMap()).isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        num.partitions                   | needs NAME=VALUE
        =3                               | needs NAME=VALUE
        num.partition=3                  | there is no setting num.partition
        none=3                           | there is no setting none
        listener.name.x.ssl.clientauth=1 | there is no setting listener.name.x.ssl.clientauth
        num.io.threads=8                 | an Apache Kafka setting that this broker doesn't have
        retention.ms=1000                | use log.retention.ms
        share.isolation.level=x          | lab kafka configs
        log.dirs=here                    | --data
        """)
    @DisplayName("rejects what would have no effect, or would hide the brokers from lab run, and says what helps")
    void rejects(String setting, String message) {
        assertThatThrownBy(() -> checked(false, setting)).isInstanceOf(WrongUse.class).hasMessageContaining(message);
    }

    @Test
    @DisplayName("also accepts the settings that only Apache Kafka has, if it runs one of the sites")
    void withApache() {
        assertThatThrownBy(() -> checked(true, "num.io.threads=8", "num.io.thread=8"))
            .hasMessageStartingWith("there is no setting num.io.thread;");
    }

    private static OverrideOption checked(boolean withApache, String... settings) throws IOException {
        var option = CommandLine.populateCommand(new OverrideOption(),
            Stream.of(settings).flatMap(setting -> Stream.of("--override", setting)).toArray(String[]::new));
        option.check(REPOSITORY, withApache);
        return option;
    }
}
