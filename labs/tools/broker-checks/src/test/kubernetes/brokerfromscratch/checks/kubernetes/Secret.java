package brokerfromscratch.checks.kubernetes;

import brokerfromscratch.brokers.Certificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** The secret that {@code security.secret} names. */
record Secret(Map<String, String> keys) {
    /** @param hosts the names in the certificate, as {@link Certificates#issue} takes them */
    static Secret create(Path folder, String... hosts) throws IOException {
        var certificates = Certificates.in(folder);
        var pem = Files.readString(certificates.issue("broker", hosts));
        var endOfKey = pem.indexOf("-----BEGIN CERTIFICATE");
        return new Secret(Map.of("tls.key", pem.substring(0, endOfKey), "tls.crt", pem.substring(endOfKey),
                "ca.crt", Files.readString(certificates.authority()),
                "admin-password", "a pass;word with $igns='#//", "node-password", "only-for-nodes"));
    }

    /** Returns the settings of a client outside. */
    Map<String, Object> login(Pods pods, String user, String password) {
        return Map.of("bootstrap.servers", pods.bootstrapServers(), "security.protocol", "SASL_SSL", "sasl.mechanism", "PLAIN",
                "ssl.truststore.type", "PEM", "ssl.truststore.certificates", keys.get("ca.crt"),
                "sasl.jaas.config", "org.apache.kafka.common.security.plain.PlainLoginModule required "
                        + "username=\"%s\" password=\"%s\";".formatted(user, password));
    }
}
