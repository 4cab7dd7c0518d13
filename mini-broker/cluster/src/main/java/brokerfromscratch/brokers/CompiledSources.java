package brokerfromscratch.brokers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32;

/** A learner's Java files as they were when a {@link LiveNode}'s program was compiled, so that later edits can be noticed. */
public record CompiledSources(Path folder, long checksum) {
    private static final long UNREADABLE = -1;

    /** Reads the files as they are now. */
    public static CompiledSources in(Path folder) {
        var crc = new CRC32();
        try (var all = Files.walk(folder)) {
            var sources = all.filter(Files::isRegularFile).filter(file -> file.toString().endsWith(".java"));
            for (var file : sources.sorted().toList()) {
                crc.update(Files.readAllBytes(file));
            }
            return new CompiledSources(folder, crc.getValue());
        } catch (IOException | UncheckedIOException beingSaved) {
            return new CompiledSources(folder, UNREADABLE);
        }
    }

    public boolean haveChanged() {
        return !equals(in(folder));
    }
}
