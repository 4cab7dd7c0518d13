package brokerfromscratch.lab.classroom.common;

import brokerfromscratch.lab.RecordFile;
import brokerfromscratch.lab.marks.MarkedLayer;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.time.LocalDateTime;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import minibroker.text.EditorText;

/** Reads texts as people's editors save them, and writes them in UTF-8. */
public final class TextFiles {
    public static final JsonMapper JSON = JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT)
        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

    private static final int LONGEST_FILE_NAME = 50;

    private TextFiles() {}

    /** Returns the sources in a folder by their paths below it, sorted. */
    public static Map<String, String> sourcesIn(Path folder) throws IOException {
        var texts = new TreeMap<String, String>();
        for (var file : MarkedLayer.sourceFiles(folder)) {
            texts.put(MarkedLayer.name(folder, file), EditorText.decoded(Files.readAllBytes(file)));
        }
        return texts;
    }

    /** Writes texts by their paths below a folder, and returns the folder. */
    public static Path writeAll(Path folder, Map<String, String> texts) throws IOException {
        for (var text : texts.entrySet()) {
            write(folder.resolve(text.getKey()), text.getValue());
        }
        return folder;
    }

    public static void write(Path file, String text) throws IOException {
        write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Replaces a file in one step, so that an interrupted run leaves the old content or the new one. */
    public static void write(Path file, byte[] bytes) throws IOException {
        RecordFile.replace(file, bytes);
    }

    /** The entries have a fixed time, so the same content gives the same file. */
    public static byte[] zipped(Map<String, byte[]> entries) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            for (var each : entries.entrySet()) {
                var entry = new ZipEntry(each.getKey());
                entry.setTimeLocal(LocalDateTime.of(2000, 1, 1, 0, 0));
                zip.putNextEntry(entry);
                zip.write(each.getValue());
            }
        }
        return bytes.toByteArray();
    }

    public static String hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Returns the letters and digits of a name, with dashes between its words. */
    public static String forFileName(String name) {
        return inOneLine(name, LONGEST_FILE_NAME).replaceAll("[^\\p{L}\\p{M}\\p{N}]+", " ").strip().replace(' ', '-');
    }

    /** Returns somebody's text as one line without control characters. macOS stores accents apart from their letters. */
    public static String inOneLine(String text, int longest) {
        var cut = text.length() > longest ? text.substring(0, longest) + " ..." : text;
        return Normalizer.normalize(cut, Normalizer.Form.NFC).replaceAll("[\\s\\p{Cc}]+", " ").strip();
    }
}
