package brokerfromscratch.lab.explore;

import brokerfromscratch.lab.EditorText;
import brokerfromscratch.lab.LabException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/** Reads a properties file that a person has written. */
final class PropertiesFile {
    private PropertiesFile() {}

    /** Blanks at the end of a value are removed, because nobody sees them in an editor. */
    static Map<String, String> read(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new LabException("there is no file " + file);
        }
        var properties = new Properties();
        try {
            properties.load(new StringReader(EditorText.decoded(Files.readAllBytes(file))));
        } catch (IllegalArgumentException e) {
            throw new LabException(file + " has a backslash before a u. Write paths with / or with two backslashes");
        }
        var settings = new TreeMap<String, String>();
        properties.stringPropertyNames().forEach(name -> settings.put(name, properties.getProperty(name).strip()));
        return settings;
    }
}
