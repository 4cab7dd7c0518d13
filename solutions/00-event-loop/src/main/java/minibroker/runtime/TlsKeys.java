package minibroker.runtime;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLEngine;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The private key and certificate of one listener, and the authorities that it trusts. A class of kafka-clients reads them, so
 * the settings {@code ssl.*} mean what they mean in Kafka. The files are read once. Loop thread only.
 */
final class TlsKeys {
    private static final Logger LOG = LoggerFactory.getLogger(TlsKeys.class);
    private static final int REMEMBERED_SESSIONS = 1_000;      // the JDK's default would take 20 times as much of the heap

    private final DefaultSslEngineFactory engines = new DefaultSslEngineFactory();
    private final Clock clock;
    private final String hostNameCheck;
    private final X509Certificate certificate;

    /** @throws IOException if the key cannot be used; the message says why, and contains no secret */
    TlsKeys(Map<String, String> settings, Clock clock) throws IOException {
        this.clock = clock;
        try {
            var values = new LinkedHashMap<>(new ConfigDef().withClientSslSupport().parse(settings));
            values.put("ssl.client.auth", settings.getOrDefault("ssl.client.auth", "none"));
            engines.configure(values);
            engines.sslContext().getServerSessionContext().setSessionCacheSize(REMEMBERED_SESSIONS);
            newServerEngine().beginHandshake();                // fails for unknown protocols and cipher suites
            this.hostNameCheck = (String) values.get("ssl.endpoint.identification.algorithm");
            this.certificate = ownCertificate(engines.keystore());
        } catch (KafkaException | IllegalArgumentException | GeneralSecurityException e) {
            throw new IOException(causes(e), e);
        }
        if (!isValidNow()) {
            LOG.warn("clients will reject the certificate {}, which {}", certificate.getSubjectX500Principal(), describe());
        }
    }

    private static X509Certificate ownCertificate(KeyStore store) throws GeneralSecurityException, IOException {
        for (var alias : store == null ? List.<String>of() : Collections.list(store.aliases())) {
            if (store.isKeyEntry(alias) && store.getCertificate(alias) instanceof X509Certificate own) {
                return own;
            }
        }
        throw new IOException("there is no private key with a certificate; set ssl.keystore.location to a file that has both");
    }

    SSLEngine newServerEngine() {
        return engines.createServerSslEngine(null, -1);
    }

    SSLEngine newClientEngine(InetSocketAddress server) {
        return engines.createClientSslEngine(server.getHostString(), server.getPort(), hostNameCheck);
    }

    /** Returns what a peer may object to, as the end of a sentence. */
    String describe() {
        if (!isValidNow()) {
            return clock.wallMs() > certificate.getNotAfter().getTime() ? "expired on " + certificate.getNotAfter()
                    : "is not valid before " + certificate.getNotBefore();
        }
        return "is valid only for the host names %s, and only for those who trust %s"
                .formatted(hostNames(), certificate.getIssuerX500Principal());
    }

    private boolean isValidNow() {
        return certificate.getNotBefore().getTime() <= clock.wallMs() && clock.wallMs() <= certificate.getNotAfter().getTime();
    }

    private List<String> hostNames() {
        try {
            var names = certificate.getSubjectAlternativeNames();
            return names == null ? List.of(certificate.getSubjectX500Principal().getName())
                    : names.stream().map(name -> String.valueOf(name.get(1))).toList();
        } catch (CertificateException e) {
            return List.of();
        }
    }

    /** Returns the message of an exception and that of its innermost cause: one says what was tried, the other what is wrong. */
    static String causes(Throwable failure) {
        var root = failure;
        while (root.getCause() != null && !String.valueOf(root.getMessage()).contains("password")) {
            root = root.getCause();
        }
        var tried = String.valueOf(failure.getMessage());
        return root == failure ? tried
                : "%s (%s: %s)".formatted(tried.split(": ")[0], root.getClass().getSimpleName(), root.getMessage());
    }
}
