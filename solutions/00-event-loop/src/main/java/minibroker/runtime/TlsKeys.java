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
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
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
    private static final String PEM_ADVICE = ". A PEM key must be an RSA or EC key in PKCS#8, and not each JDK can decrypt it. "
            + "\"openssl pkcs8 -topk8 -nocrypt -in OLD.key -out NEW.key\" converts it; then remove ssl.key.password. For any "
            + "kind of key, and with a password, \"openssl pkcs12 -export -inkey OLD.key -in CHAIN.crt -out NEW.p12\" makes a "
            + "file for ssl.keystore.type=PKCS12";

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
            tryKey();
        } catch (KafkaException | IllegalArgumentException | GeneralSecurityException e) {
            throw new IOException(causes(e) + (isAboutPemKey(e) ? PEM_ADVICE : ""), e);
        }
        if (!isValidNow()) {
            LOG.warn("clients will reject the certificate {}, which {}", certificate.getSubjectX500Principal(), describe());
        }
    }

    private static boolean isAboutPemKey(Throwable failure) {
        return failure != null
                && (String.valueOf(failure.getMessage()).contains("Invalid PEM keystore") || isAboutPemKey(failure.getCause()));
    }

    /** We do not know which authorities the clients trust, and which certificates they have. So this tries all the rest. */
    private void tryKey() throws GeneralSecurityException, IOException {
        var server = newServerEngine();
        server.setNeedClientAuth(false);
        try {
            TlsTrial.run(TlsTrial.trustingClient(), server);
        } catch (SSLException | RuntimeException e) {
            throw new IOException(("no handshake can succeed. Either the private key does not belong to the certificate %s, or "
                    + "ssl.enabled.protocols and ssl.cipher.suites do not fit this key: %s")
                    .formatted(certificate.getSubjectX500Principal(), causes(e)), e);
        }
    }

    /** See {@link Transport#tryTlsWithItself}. */
    Optional<String> tryWithItself(String host) throws IOException {
        var server = newServerEngine();
        try {
            TlsTrial.run(newClientEngine(InetSocketAddress.createUnresolved(host, 0)), server);
        } catch (SSLException | RuntimeException e) {
            throw new IOException("%s. The certificate %s %s".formatted(causes(e), certificate.getSubjectX500Principal(),
                    describe()), e);
        }
        return TlsHandshake.certificateName(server);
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
