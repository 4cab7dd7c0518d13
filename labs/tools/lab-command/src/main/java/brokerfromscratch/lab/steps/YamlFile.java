package brokerfromscratch.lab.steps;

import brokerfromscratch.lab.LabException;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/** Reads the YAML files of the course into records. An unknown key is an error, because it is probably misspelled. */
public final class YamlFile {
    private static final YAMLMapper MAPPER = new YAMLMapper();

    private YamlFile() {}

    /** Reads a file. Errors are reported with file, line and column. */
    public static <T> T read(Path file, Class<T> type) {
        try {
            return MAPPER.readValue(Files.readString(file), type);
        } catch (JsonProcessingException e) {
            var where = e.getLocation() == null ? "" : ":" + e.getLocation().getLineNr() + ":" + e.getLocation().getColumnNr();
            throw new LabException(file + where + ": " + inOneLine(e.getOriginalMessage()), e);
        } catch (IOException e) {
            throw new LabException("cannot read " + file + ": " + e, e);
        }
    }

    /** Removes the lines in which the parser quotes the file, because the message has the position already. */
    private static String inOneLine(String message) {
        return message.lines().filter(line -> !line.isBlank() && !line.startsWith(" ")).collect(Collectors.joining(", "));
    }

    /** Reads a resource of this jar. */
    public static <T> T read(InputStream yaml, Class<T> type) throws IOException {
        return MAPPER.readValue(yaml, type);
    }
}
