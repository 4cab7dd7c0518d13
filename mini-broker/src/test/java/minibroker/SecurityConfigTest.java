package minibroker;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import minibroker.runtime.Environment;
import minibroker.runtime.SocketTransport;
import minibroker.runtime.SystemClock;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@DisplayName("The settings of security")
class SecurityConfigTest {
    /** Parts of a server.properties, by the names that the tables use. */
    private static final Map<String, String> PARTS = Map.of(
            "SASL", "listeners=SASL_PLAINTEXT://127.0.0.1:0 ^ sasl.enabled.mechanisms=PLAIN ^ "
                    + "sasl.jaas.config=MODULE required user_a=\"top-secret\";",
            "TLS", "listeners=SSL://127.0.0.1:0",
            "ACLS", "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "QUORUM", "listeners=PLAINTEXT://h:1,C://h:2 ^ controller.listener.names=C ^ controller.quorum.voters=1@h:2,2@i:2",
            "NODE", "sasl.mechanism.inter.broker.protocol=PLAIN ^ "
                    + "sasl.jaas.config=MODULE required username=a password=new user_a=old;",
            "ZOOKEEPER", "coordination=zookeeper ^ zookeeper.connect=127.0.0.1:2181");

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            listeners=SASL_PLAINTEXT://h:1                                             | mechanism GSSAPI, which
            SASL ^ sasl.enabled.mechanisms=PLAIN,OAUTHBEARER                           | mechanism OAUTHBEARER
            SASL ^ listener.name.sasl_plaintext.plain.sasl.server.callback.handler.class=a.Ldap | loads no such classes
            SASL ^ sasl.jaas.config=a.LdapLoginModule required user_a="top-secret";    | names a login module
            SASL ^ sasl.jaas.config=MODULE required;                                   | PLAIN has no users
            SASL ^ sasl.jaas.config=MODULE required user_a=top secret;                 | Look for a missing quote
            SASL ^ config.providers=f ^ sasl.jaas.config=MODULE required user_a="${f:x}"; | has a placeholder
            TLS ^ ssl.engine.factory.class=a.Engines                                   | loads no such classes
            TLS ^ listener.name.ssl.ssl.client.auth=yes                                | must be one of
            TLS ^ ssl.principal.mapping.rules=top                                      | ssl.principal.mapping.rules
            TLS ^ ssl.keystore.key=-----BEGIN ^ top-secret= ^ -----END=                | end each but the last with a backslash
            authorizer.class.name=kafka.security.authorizer.AclAuthorizer              | loads no such classes
            principal.builder.class=a.Builder                                          | loads no such classes
            create.topic.policy.class.name=a.Policy                                    | loads no such classes
            security.inter.broker.protocol=SSL                                         | would use the listener PLAINTEXT
            ZOOKEEPER ^ ACLS                                                           | anybody who reaches ZooKeeper
            ZOOKEEPER ^ zookeeper.set.acl=true                                         | without TLS, login or ACLs
            QUORUM ^ ACLS                                                              | the nodes would refuse each other
            SASL ^ QUORUM ^ listener.security.protocol.map=PLAINTEXT:PLAINTEXT,C:SASL_PLAINTEXT | mechanism.controller.protocol
            ZOOKEEPER ^ SASL ^ sasl.mechanism.inter.broker.protocol=PLAIN              | add username="NAME"
            ACLS ^ super.users=User:node;admin                                         | value admin for configuration super.users
            ACLS ^ super.users=User:node,User:admin                                    | with semicolons between them
            ACLS ^ super.users=User:*                                                  | No client is this user
            listener.security.protocol.map=PLAINTEXT:SSL,PLAINTEXT:PLAINTEXT           | has two protocols
            advertised.listeners=PLAINTEXT://a:1,PLAINTEXT://b:1                       | has two addresses
            QUORUM ^ listeners=PLAINTEXT://h:1,C://h:2,C://h:3                         | two listeners with this name
            """)
    @DisplayName("stop the start if they ask for protection that the broker does not give, and the message has no password")
    void refused(String lines, String advice) {
        assertThatThrownBy(() -> config(lines)).isInstanceOf(ConfigException.class).hasMessageContaining(advice)
                .hasMessageNotContaining("secret");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            QUORUM ^ ACLS ^ super.users=User:ANONYMOUS | anybody who reaches the listener C (PLAINTEXT) can change the metadata
            super.users=User:admin                     | super.users has no effect without authorizer.class.name
            sasl.kerberos.service.name=kafka           | without effect: sasl.kerberos.service.name
            SASL ^ listener.name.other.ssl.protocol=x  | without effect: listener.name.other.ssl.protocol
            allow.everyone.if.no.acl.found=false       | has no effect without authorizer.class.name
            ssl.client.auth=required                   | has no effect without a listener with TLS
            sasl.enabled.mechanisms=PLAIN              | has no effect without a listener with SASL
            TLS ^ ssl.principal.mapping.rules=RULE:a/b/ | has no effect without an SSL listener that has ssl.client.auth
            TLS ^ ssl.client.auth=required             | each authority that the JDK trusts
            QUORUM ^ listeners=SSL://h:1,C://h:2       | C is not in listener.security.protocol.map, so it uses PLAINTEXT
            QUORUM ^ controller.listener.names=D,C     | D is in controller.listener.names, but not in listeners
            QUORUM ^ sasl.mechanism.controller.protocol=PLAIN | the nodes use the listener C (PLAINTEXT), which has no SASL
            ZOOKEEPER ^ SASL ^ NODE                    | where it has no user_a with that password
            """)
    @DisplayName("cause a warning if they protect less than they seem to")
    void warned(String lines, String warning) {
        assertThat(config(lines).warning().orElseThrow()).contains(warning);
    }

    @ParameterizedTest(name = "voter at port {0}")
    @CsvSource({"2, C", "3, D", "4, D"})
    @DisplayName("open each controller listener; the nodes use the one at the voter's port, or else the first of the names")
    void twoControllerListeners(int port, String betweenNodes) {
        var config = config("listeners=PLAINTEXT://h:1,C://h:2,D://h:3 ^ controller.listener.names=D,C ^ "
                + "listener.security.protocol.map=PLAINTEXT:PLAINTEXT, C : SSL ^ controller.quorum.voters=2@i:2,1@h:" + port);

        assertThat(config.controllerListeners()).extracting(ListenerAddress::name).containsExactly("C", "D");
        assertThat(config.controllerListener().name()).isEqualTo(betweenNodes);
        assertThat(config.security().of("C").usesTls()).isTrue();
    }

    @Test
    @DisplayName("do not matter for listeners that are not in use")
    void notInUse() {
        assertThat(config("sasl.enabled.mechanisms=GSSAPI ^ sasl.mechanism.inter.broker.protocol=GSSAPI").warning()).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            TLS                                                                        | there is no private key
            TLS ^ ssl.keystore.location=missing.jks ^ ssl.keystore.password=top-secret | NoSuchFileException: missing.jks
            TLS ^ ssl.keystore.type=PEM ^ ssl.keystore.key=top-secret ^ ssl.keystore.certificate.chain=x | Invalid PEM
            """)
    @DisplayName("stop the start if a key cannot be read")
    void unreadableKey(String lines, String cause) throws IOException {
        var clock = new SystemClock();
        try (var network = new SocketTransport(clock)) {
            assertThatThrownBy(() -> new Security(new Environment(clock, null, null, network, null), null, config(lines)))
                    .hasMessageContaining("the listener SSL").hasMessageContaining(cause).hasMessageNotContaining("secret");
        }
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', textBlock = """
            28 0204 0000000161 00000003553a62 000000012a 0303 00               | TOPIC, PREFIXED, a, U:b, *, READ, ALLOW, false
            29 0000000161 000000014d 00001000 0000000173 0000000174 0000000175 | the credential of a for M
            2a 0000000161 000000014d                                           | a, M
            2b 0000000173                                                      | the secret of SCRAM
            2c 00 0000000161 02 00000000 000000016b 0000000000000400           | NAMED, a, SHARED, , k, 1024
            """)
    @DisplayName("lead to metadata records whose format stays as it is")
    void samples(String hex, String text) throws IOException {
        var bytes = HexFormat.of().parseHex(hex.replace(" ", ""));
        var record = MetadataRecords.codec().decode(ByteBuffer.wrap(bytes), 0);

        assertThat(record.toString().replaceAll("\\w+[=\\[]|]", "")).as("its values").isEqualTo(text);
        assertThat(MetadataRecords.codec().encode(record)).isEqualTo(bytes);
    }

    private static BrokerConfig config(String lines) {
        var properties = new TreeMap<>(Map.of("node.id", "1", "log.dirs", "data"));
        Stream.of(lines.split(" \\^ ")).flatMap(line -> Stream.of(PARTS.getOrDefault(line, line).split(" \\^ ")))
                .map(line -> line.replace("MODULE", "org.apache.kafka.common.security.plain.PlainLoginModule").split("=", 2))
                .forEach(line -> properties.put(line[0], line[1]));
        return BrokerConfig.of(properties);
    }
}
