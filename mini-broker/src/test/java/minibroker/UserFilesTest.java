package minibroker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import minibroker.metadata.MetadataImage;
import minibroker.security.ScramUsers;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@DisplayName("Users that are set up as Kafka's manual says")
class UserFilesTest {
    private static final String JAAS_PROPERTY = "java.security.auth.login.config";
    /** What Kafka 4.4.0 writes for {@code --add-scram 'SCRAM-SHA-256=[name=admin,password=pw]'}. */
    private static final byte[] FORMATTED = Base64.getMimeDecoder().decode("""
            AAAAAAAAAAAAAABHAAAAAAKnRCdwACAAAAAAAAABorMHRWQAAAGiswdFZP//////////////////AAAAASoAAAAIAAAAAxYAAAAAAaKzB0TpAAAA
            AAAAAAAAAQAAAWYAAAAAApExbUgAAAAAAAYAAAGiswdF6gAAAaKzB0Xq//////////////////8AAAAHOgAAAAEuAQwAEW1ldGFkYXRhLnZlcnNp
            b24AIQAAWgAAAgFOAQwAIWVsaWdpYmxlLmxlYWRlci5yZXBsaWNhcy52ZXJzaW9uAAEAADQAAAQBKAEMAA5ncm91cC52ZXJzaW9uAAEAADQAAAYB
            KAEMAA5zaGFyZS52ZXJzaW9uAAIAADgAAAgBLAEMABBzdHJlYW1zLnZlcnNpb24AAQAAQAAACgE0AQwAFHRyYW5zYWN0aW9uLnZlcnNpb24AAgAA
            5gEAAAwB2AEBCwAGYWRtaW4BGzFnZ3RuMmw5OXo1Y2s4aXJqcThwMHJ0cnZ1IVWwfuEvgnjuqb0HaRuQoVN4e1SHwe4D4xcH54SSUxDfIZkacsqq
            vopM3503qIQVIJkjXpqJrTHP5QGKB/ClsW2OAAAQAAAAAAAAAAAAAAgAAAA/AAAAAAJevaqgACAAAAAAAAABorMHRfMAAAGiswdF8///////////
            ////////AAAAARoAAAAIAAAABAYAAAAA
            """);

    @TempDir
    private Path folder;

    @AfterEach
    void forgetJaasFile() {
        System.clearProperty(JAAS_PROPERTY);
    }

    @Test
    @DisplayName("come from a JAAS file: from the listener's own section if it has one, and from the module of the mechanism")
    void jaasFile() throws IOException {
        var security = withJaasFile("""
                KafkaServer {
                    org.apache.kafka.common.security.plain.PlainLoginModule required username="p" password="1" user_p="1";
                    org.apache.kafka.common.security.scram.ScramLoginModule required username="s" password="2";
                };
                b.KafkaServer { org.apache.kafka.common.security.plain.PlainLoginModule required user_bob="3"; };
                """).security();

        assertThat(security.of("A").mechanisms().get("PLAIN").options()).containsKey("user_p");
        assertThat(security.of("A").nodeLogin().orElseThrow().user()).isEqualTo("s");
        assertThat(security.of("B").mechanisms().get("PLAIN").options()).containsOnlyKeys("user_bob");
    }

    @ParameterizedTest
    @ValueSource(strings = {"KafkaServer { a.Ldap required; };", "KafkaServer { a.B required user_a=top secret; };"})
    @DisplayName("stop the start if the JAAS file cannot be used, and the message has no password")
    void unusableJaasFile(String text) {
        assertThatThrownBy(() -> withJaasFile(text)).hasMessageContaining("the JAAS file").hasMessageNotContaining("secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bootstrap.checkpoint", "__cluster_metadata-0/00000000000000000000-0000000000.checkpoint"})
    @DisplayName("come from kafka-storage format, and do not return after they were deleted")
    void formatted(String name) throws Exception {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.write(folder.resolve(name), FORMATTED);
        var users = UserFiles.formattedUsers(List.of(folder.toString()));
        var image = MetadataImage.of(ScramUsers.in(MetadataImage.EMPTY).recordsOfFirst(users));

        var admin = ScramUsers.in(image).byMechanism().get("SCRAM-SHA-256").get("admin");
        var scram = new ScramFormatter(ScramMechanism.SCRAM_SHA_256);
        var salted = scram.saltedPassword("pw", Base64.getDecoder().decode(admin.salt()), admin.iterations());
        assertThat(scram.storedKey(scram.clientKey(salted))).asBase64Encoded().isEqualTo(admin.storedKey());
        assertThat(scram.serverKey(salted)).asBase64Encoded().isEqualTo(admin.serverKey());
        var removal = new ScramUsers.RemovalRecord("admin", "SCRAM-SHA-256");
        assertThat(ScramUsers.in(image.with(removal)).recordsOfFirst(users)).isEmpty();
    }

    private BrokerConfig withJaasFile(String text) throws IOException {
        System.setProperty(JAAS_PROPERTY, Files.writeString(folder.resolve("jaas.conf"), text).toString());
        return BrokerConfig.of(Map.of("node.id", "1", "log.dirs", "data", "listeners", "A://127.0.0.1:1,B://127.0.0.1:2",
                "listener.security.protocol.map", "A:SASL_PLAINTEXT,B:SASL_PLAINTEXT",
                "sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256", "sasl.mechanism.inter.broker.protocol", "SCRAM-SHA-256"));
    }
}
