package brokerfromscratch.lab.check;

import brokerfromscratch.lab.marks.MarkedLayer;
import brokerfromscratch.lab.project.ProjectRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/** A hash of sources, which tells whether a verdict is about the code that is there now. */
public final class Fingerprint {
    /** Equals no fingerprint of sources. */
    public static final String UNKNOWN = "";

    private Fingerprint() {}

    /** Ignores the folder's own path, the times of its files, their line ends, and the record in which verdicts are saved. */
    public static String of(Path folder) {
        var text = new StringBuilder();
        try {
            var files = MarkedLayer.sourceFiles(folder).stream().filter(file -> !file.endsWith(ProjectRecord.PATH)).toList();
            for (var file : files) {
                text.append(MarkedLayer.name(folder, file)).append('\0')
                    .append(Files.readString(file, StandardCharsets.ISO_8859_1).replace("\r", "")).append('\0');
            }
        } catch (IOException | UncheckedIOException e) {
            return UNKNOWN;                                 // an editor may be replacing a file
        }
        return UUID.nameUUIDFromBytes(text.toString().getBytes(StandardCharsets.UTF_8)).toString();
    }
}
