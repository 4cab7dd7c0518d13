package minibroker;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import minibroker.metadata.LocalJournal;
import minibroker.security.ScramUsers;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.record.internal.MemoryRecords;

import static java.nio.charset.StandardCharsets.US_ASCII;

/** Reads the two kinds of files in which Kafka's manual sets up users. */
final class UserFiles {
    private static final String JAAS_PROPERTY = "java.security.auth.login.config";
    /** Where {@code kafka-storage format} writes: in older releases, and in newer ones. */
    private static final List<String> FORMATTED = List.of("bootstrap.checkpoint",
            LocalJournal.PARTITION.topicPartition() + "/00000000000000000000-0000000000.checkpoint");
    private static final ByteBuffer SCRAM_HEADER = ByteBuffer.wrap(new byte[] {1, 11, 0});

    private UserFiles() {}

    /** Returns the login modules of a listener in the JAAS file of this JVM; none if there is no such file or section. */
    static List<AppConfigurationEntry> loginModules(String listener) {
        if (System.getProperty(JAAS_PROPERTY) == null) {
            return List.of();
        }
        try {
            var file = Configuration.getInstance("JavaLoginConfig", null);
            return Stream.of(listener.toLowerCase(Locale.ROOT) + ".KafkaServer", "KafkaServer")
                    .map(file::getAppConfigurationEntry).filter(Objects::nonNull).findFirst().map(List::of).orElse(List.of());
        } catch (GeneralSecurityException | SecurityException e) {         // its message may quote a password
            throw new ConfigException(("the JAAS file %s is missing, cannot be read, or does not have the form: "
                    + "KafkaServer { MODULE required name=\"value\"; };").formatted(System.getProperty(JAAS_PROPERTY)));
        }
    }

    /** Returns the users of {@code kafka-storage format --add-scram}. Its file is read-only, so a Storage could not open it. */
    static List<ScramUsers.Credential> formattedUsers(List<String> logDirs) throws IOException {
        var users = new ArrayList<ScramUsers.Credential>();
        for (var file : logDirs.stream().flatMap(dir -> FORMATTED.stream().map(name -> Path.of(dir, name))).toList()) {
            try {
                if (Files.exists(file)) {
                    users.addAll(parse(ByteBuffer.wrap(Files.readAllBytes(file))));
                }
            } catch (IOException | RuntimeException e) {
                throw new IOException("cannot read the users of SCRAM in %s; repair or delete it: %s".formatted(file, e), e);
            }
        }
        return users;
    }

    /**
     * The file has batches of Kafka's metadata records. The value of a {@code UserScramCredentialRecord} is:
     *
     * <pre>
     *   frame  type  version  name            mechanism  salt, storedKey, serverKey  iterations
     *   1      11    0        compact string  int8       compact bytes               int32
     * </pre>
     */
    private static List<ScramUsers.Credential> parse(ByteBuffer file) {
        var users = new ArrayList<ScramUsers.Credential>();
        for (var batch : MemoryRecords.readableRecords(file).batches()) {
            batch.ensureValid();
            for (var record : batch) {
                if (!batch.isControlBatch() && record.value().slice(0, SCRAM_HEADER.capacity()).equals(SCRAM_HEADER)) {
                    users.add(credential(record.value().slice().position(SCRAM_HEADER.capacity())));
                }
            }
        }
        return users;
    }

    private static ScramUsers.Credential credential(ByteBuffer value) {
        var name = (String) Type.COMPACT_STRING.read(value);
        var mechanism = ScramMechanism.fromType(value.get()).mechanismName();
        var salt = base64(value);
        var storedKey = base64(value);
        var serverKey = base64(value);
        return new ScramUsers.Credential(name, mechanism, value.getInt(), salt, storedKey, serverKey);
    }

    private static String base64(ByteBuffer value) {
        return new String(Base64.getEncoder().encode((ByteBuffer) Type.COMPACT_BYTES.read(value)).array(), US_ASCII);
    }
}
