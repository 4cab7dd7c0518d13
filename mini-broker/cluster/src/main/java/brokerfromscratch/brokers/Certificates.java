package brokerfromscratch.brokers;

import brokerfromscratch.brokers.machine.OwnerOnly;
import brokerfromscratch.brokers.machine.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;

/**
 * A certificate authority in a folder, for tests and for trying TLS. The JDK's {@code keytool} makes keys and certificates.
 *
 * <pre>
 *   ca.pem     the certificate of the authority: clients trust this
 *   NAME.pem   a private key, its certificate, and that of the authority
 *   keys.p12   all keys and certificates, including the authority's private key
 * </pre>
 */
public final class Certificates {
    private static final String AUTHORITY = "ca";
    /** No secret: only the owner can open the folder. */
    private static final String STORE_PASSWORD = "keytool";

    private final Path folder;

    private Certificates(Path folder) {
        this.folder = folder;
    }

    /** Returns the authority in this folder, and creates both if they do not exist. Only its owner can open the folder. */
    public static Certificates in(Path folder) throws IOException {
        return in(folder, "Authority of " + System.currentTimeMillis());
    }

    /** The same, and an authority that is created gets this name. */
    public static Certificates in(Path folder, String name) throws IOException {
        var certificates = new Certificates(OwnerOnly.folder(folder));
        if (!Files.exists(certificates.authority())) {
            Files.deleteIfExists(certificates.store());
            // Python's default context trusts no authority that lacks a key usage, which RFC 5280 requires
            certificates.keytool(AUTHORITY, "CN=" + name, "-ext", "bc:c", "-ext", "ku:c=keyCertSign",
                "-validity", "3650", "-startdate", "-30d");
            OwnerOnly.write(certificates.authority(), certificates.pem(AUTHORITY, false));
        }
        return certificates;
    }

    public Path authority() {
        return folder.resolve(AUTHORITY + ".pem");
    }

    /**
     * Returns the file with a key and a certificate for {@code CN=name}, which is valid for two years. They replace
     * earlier ones of that name.
     *
     * @param hosts the names of a broker, such as {@code dns:localhost} or {@code ip:127.0.0.1}; none for a client
     */
    public Path issue(String name, String... hosts) throws IOException {
        return issue(name, "730", hosts);
    }

    /** The same, but the certificate expired yesterday. */
    public Path issueExpired(String name, String... hosts) throws IOException {
        return issue(name, "1", hosts);
    }

    private Path issue(String name, String days, String[] hosts) throws IOException {
        var options = new ArrayList<>(List.of("-signer", AUTHORITY, "-startdate", "-2d", "-validity", days));
        if (hosts.length > 0) {
            options.addAll(List.of("-ext", "san=" + String.join(",", hosts)));
        }
        forget(name);
        keytool(name, "CN=" + name, options.toArray(String[]::new));
        return OwnerOnly.write(folder.resolve(name + ".pem"), pem(name, true));
    }

    /** keytool does not replace an entry. */
    private void forget(String name) throws IOException {
        try {
            var all = load();
            if (all.containsAlias(name)) {
                all.deleteEntry(name);
                try (var out = Files.newOutputStream(store())) {
                    all.store(out, STORE_PASSWORD.toCharArray());
                }
            }
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot change " + store() + ": " + e.getMessage(), e);
        }
    }

    /** Writes a key and its certificates as a store of type PKCS12 or JKS. With {@code name} null, it has only the authority. */
    public Path export(String name, String type, String password) throws IOException {
        var file = folder.resolve((name == null ? AUTHORITY : name) + "." + type.toLowerCase(Locale.ROOT));
        try (var out = Files.newOutputStream(file)) {
            var all = load();
            var store = KeyStore.getInstance(type);
            store.load(null, null);
            if (name == null) {
                store.setCertificateEntry(AUTHORITY, all.getCertificate(AUTHORITY));
            } else {
                store.setKeyEntry(name, all.getKey(name, STORE_PASSWORD.toCharArray()), password.toCharArray(),
                    all.getCertificateChain(name));
            }
            store.store(out, password.toCharArray());
            return file;
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    private void keytool(String alias, String subject, String... options) throws IOException {
        var command = new ArrayList<>(List.of(Processes.jdk("keytool"),
            "-J-XX:TieredStopAtLevel=1", "-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1", "-alias", alias,
            "-dname", subject, "-keystore", store().getFileName().toString(), "-storepass", STORE_PASSWORD));
        command.addAll(List.of(options));
        var keytool = Processes.run(new ProcessBuilder(command).directory(folder.toFile()));
        if (keytool.exitCode() != 0) {
            throw new IOException("keytool cannot make the certificate of " + alias + ": " + keytool.output().strip());
        }
    }

    private String pem(String alias, boolean withKey) throws IOException {
        try {
            var all = load();
            var text = new StringBuilder();
            if (withKey) {
                text.append(block("PRIVATE KEY", all.getKey(alias, STORE_PASSWORD.toCharArray()).getEncoded()));
            }
            for (var certificate : all.getCertificateChain(alias)) {
                text.append(block("CERTIFICATE", certificate.getEncoded()));
            }
            return text.toString();
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot read " + store() + ": " + e.getMessage(), e);
        }
    }

    private static String block(String kind, byte[] bytes) {
        var lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes);
        return "-----BEGIN " + kind + "-----\n" + lines + "\n-----END " + kind + "-----\n";
    }

    private KeyStore load() throws IOException, GeneralSecurityException {
        return KeyStore.getInstance(store().toFile(), STORE_PASSWORD.toCharArray());
    }

    private Path store() {
        return folder.resolve("keys.p12");
    }
}
