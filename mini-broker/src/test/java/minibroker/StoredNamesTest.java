package minibroker;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Function;
import java.util.stream.Stream;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.ConfigRecord;
import minibroker.metadata.MetadataRecord.ResourceKind;
import minibroker.security.Acl;
import minibroker.security.Acls.AclRecord;
import minibroker.security.Quotas.Entity;
import minibroker.security.Quotas.QuotaRecord;
import minibroker.security.Quotas.Scope;
import minibroker.security.ScramUsers.Credential;
import minibroker.wire.StorableTexts;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("A stored name that is too long for a response")
class StoredNamesTest {
    private static final String TOO_LONG = "\ufffd".repeat(11_000);
    private static final String PLACEHOLDER = "~name~";

    static Stream<Function<String, MetadataRecord>> records() {
        return Stream.of(name -> acl(name, "User:a", "*"), name -> acl("g", name, "*"), name -> acl("g", "User:a", name),
                name -> new Credential(name, "SCRAM-SHA-256", 4096, "salt", "stored", "server"),
                name -> new QuotaRecord(new Entity(Scope.NAMED, name, Scope.SHARED, ""), "producer_byte_rate", 1),
                name -> new QuotaRecord(new Entity(Scope.SHARED, "", Scope.NAMED, name), "producer_byte_rate", 1),
                name -> new ConfigRecord(ResourceKind.GROUP, name, "consumer.session.timeout.ms", "50000"));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("records")
    @DisplayName("is shortened when it is read, so that it can be listed and deleted")
    void isShortened(Function<String, MetadataRecord> named) throws IOException {
        var read = MetadataRecords.codec().decode(withLongName(MetadataRecords.codec().encode(named.apply(PLACEHOLDER))), 0);

        assertThat(MetadataImage.EMPTY.with(read).toRecords()).contains(named.apply(TOO_LONG.substring(0, 10_922)));
        assertThat(StorableTexts.fits(TOO_LONG.substring(0, 10_922))).isTrue();
    }

    private static AclRecord acl(String group, String user, String host) {
        return new AclRecord(new Acl(ResourceType.GROUP, PatternType.LITERAL, group, user, host, AclOperation.READ,
                AclPermissionType.ALLOW), false);
    }

    /** Returns the bytes that release 24 has written. A text begins with its length, as an int. */
    private static ByteBuffer withLongName(byte[] record) {
        var at = new String(record, ISO_8859_1).indexOf(PLACEHOLDER);
        var end = at + PLACEHOLDER.length();
        var name = TOO_LONG.getBytes(UTF_8);
        return ByteBuffer.allocate(record.length + name.length).put(record, 0, at - Integer.BYTES).putInt(name.length).put(name)
                .put(record, end, record.length - end).flip();
    }
}
