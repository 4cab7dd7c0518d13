package brokerfromscratch.brokers.machine;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

/** Creates files and folders that only their owner can read. A file has these rights before it has any content. */
public final class OwnerOnly {
    private OwnerOnly() {}

    public static Path folder(Path folder) throws IOException {
        return restrict(Files.createDirectories(folder), "rwx------");
    }

    /** Replaces the file, because somebody else may have the old one open. */
    public static Path write(Path file, String text) throws IOException {
        var fresh = restrict(Files.createTempFile(file.toAbsolutePath().getParent(), "new", ".tmp"), "rw-------");
        return Files.move(Files.writeString(fresh, text), file, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Writes a properties file in ASCII, which all readers of such files understand. */
    public static Path write(Path file, Map<String, String> settings, String comment) throws IOException {
        var properties = new Properties();
        properties.putAll(settings);
        var bytes = new ByteArrayOutputStream();
        properties.store(bytes, null);                              // escapes all characters that are not ASCII
        return write(file, bytes.toString(StandardCharsets.ISO_8859_1).lines().filter(line -> !line.startsWith("#")).sorted()
            .collect(Collectors.joining("\n", "# " + comment + "\n", "\n")));
    }

    private static Path restrict(Path path, String permissions) throws IOException {
        var windows = Files.getFileAttributeView(path, AclFileAttributeView.class);
        if (path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
        } else if (windows != null) {
            windows.setAcl(List.of(AclEntry.newBuilder().setType(AclEntryType.ALLOW).setPrincipal(windows.getOwner())
                .setFlags(AclEntryFlag.FILE_INHERIT).setPermissions(AclEntryPermission.values()).build()));
        }
        return path;
    }
}
