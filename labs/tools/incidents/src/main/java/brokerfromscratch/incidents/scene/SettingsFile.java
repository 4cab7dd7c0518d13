package brokerfromscratch.incidents.scene;

import static java.nio.charset.StandardCharsets.UTF_8;

import brokerfromscratch.brokers.NodeSettings;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/** A properties file that people read and edit. Changes keep its comments and the order of its lines. */
public record SettingsFile(Path path) {
    /** Replaces the line of this setting, or adds one at the end. */
    public SettingsFile set(String name, Object value) throws IOException {
        var lines = lines();
        var line = NodeSettings.line(name, value.toString());
        lines.replaceAll(old -> old.startsWith(name + "=") ? line : old);
        return lines.contains(line) ? write(lines) : add(line);
    }

    /** The same for several settings, in the order of their names. */
    public SettingsFile setAll(Map<String, String> settings) throws IOException {
        for (var setting : new TreeMap<>(settings).entrySet()) {
            set(setting.getKey(), setting.getValue());
        }
        return this;
    }

    /** Adds lines at the end, for example a comment. */
    public SettingsFile add(String text) throws IOException {
        var lines = lines();
        lines.addAll(text.lines().toList());
        return write(lines);
    }

    /** Returns the settings, without the byte order mark and the blanks that editors leave. */
    public Map<String, String> read() throws IOException {
        var properties = new Properties();
        properties.load(new StringReader(String.join("\n", lines())));
        var settings = new TreeMap<String, String>();
        properties.stringPropertyNames().forEach(name -> settings.put(name, properties.getProperty(name).strip()));
        return settings;
    }

    private List<String> lines() throws IOException {
        var text = Files.exists(path) ? new String(Files.readAllBytes(path), UTF_8) : "";
        return new ArrayList<>(text.replace("\uFEFF", "").lines().toList());
    }

    private SettingsFile write(List<String> lines) throws IOException {
        Files.createDirectories(path.getParent());
        Files.write(path, lines);
        return this;
    }
}
