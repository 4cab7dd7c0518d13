package brokerfromscratch.brokers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A certificate authority")
class CertificatesTest {
    private static final int KEY_CERT_SIGN = 5;          // its bit in RFC 5280, section 4.2.1.3

    @Test
    @DisplayName("states that its key signs certificates, which strict clients such as Python's require")
    void hasKeyUsage(@TempDir Path folder) throws IOException, CertificateException {
        try (var pem = Files.newInputStream(Certificates.in(folder.resolve("keys")).authority())) {
            var usage = ((X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(pem)).getKeyUsage();

            assertThat(usage).isNotNull();
            assertThat(usage[KEY_CERT_SIGN]).isTrue();
        }
    }
}
