package brokerfromscratch.lab.classroom.collecting;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.classroom.SmallClass;
import brokerfromscratch.lab.course.Course;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("What a participant has sent")
class UnpackerTest {
    private static final String FILE = SmallClass.SOURCES + "Step1.java";
    private static final String TEXT = SmallClass.source(1, "return 1; // caf\u00e9");
    private static final Map<String, String> WRITTEN = Map.of("minibroker/segment/Step1.java", TEXT);

    @TempDir
    private Path folder;
    private SmallClass small;

    @BeforeEach
    void course() throws IOException {
        small = SmallClass.in(folder);
    }

    @Test
    @DisplayName("is the same from a zip of a clone, of a part of it, or of loose files, also with the names of Windows")
    void shapes() throws IOException {
        for (var path : List.of(FILE, "./" + FILE, "caf\u00e9\\" + FILE.replace('/', '\\'), FILE.replace("labs/", ""),
                "02-final/src/main/java/Step1.java", "Step1.java")) {
            assertThat(read(zip(path, utf8(TEXT))).written()).as(path).isEqualTo(WRITTEN);
        }
        assertThat(read(zip("inner.zip", zip(FILE, utf8(TEXT)))).written()).isEqualTo(WRITTEN);
    }

    @Test
    @DisplayName("is the same in other encodings and with other line ends")
    void encodings() throws IOException {
        for (var encoding : List.of("UTF-16", "UTF-16LE", "x-UTF-16LE-BOM", "windows-1252")) {
            assertThat(read(zip(FILE, TEXT.replace("\n", "\r\n").getBytes(encoding))).written()).as(encoding).isEqualTo(WRITTEN);
        }
        assertThat(read(zip(FILE, utf8("\ufeff" + TEXT))).written()).isEqualTo(WRITTEN);
    }

    @Test
    @DisplayName("counts without its finished code, checks, saved files, additions of macOS, and paths that lead outside")
    void ignored() throws IOException {
        for (var path : List.of(FILE.replace("labs/", "solutions/"), FILE.replace("main", "test"), ".lab/aside/Step1.java",
                "__MACOSX/" + FILE, SmallClass.SOURCES + "../Step1.java")) {
            assertThat(read(zip(path, utf8(TEXT))).rejection()).as(path).containsAnyOf("no sources", "nothing is written");
        }
    }

    @Test
    @DisplayName("has a reason if it is empty, damaged or too large")
    void unreadable() throws IOException {
        assertThat(read(new byte[0]).rejection()).isEqualTo("the file is empty");
        assertThat(read(Arrays.copyOf(zip(FILE, utf8(TEXT)), 100)).rejection()).contains("damaged");
        assertThat(read(zip(FILE, new byte[2 << 20])).rejection()).endsWith("Step1.java is larger than 1 MB");
    }

    @Test
    @DisplayName("is not graded if it is for another edition")
    void edition() throws IOException {
        small.write("sent/" + FILE, TEXT);
        small.write("sent/labs/02-segments/lab.yaml", SmallClass.YAML.replace("edition: 2", ""));

        assertThat(read().rejection()).contains("written for edition 1", "has edition 2");
    }

    @Test
    @DisplayName("can be a hand-in file of version 2")
    void sample() throws IOException {
        small.write("sent/" + FILE, TEXT);
        small.write("sent/hand-in.json", """
            {"schema": 1, "name": "Pair 1", "lab": "02", "edition": 2, "version": "2", "time": "2026-12-01T10:00:00Z",
             "given": [2]}""");

        assertThat(read()).extracting(Submission::who, Submission::given, Submission::written)
            .containsExactly("Pair 1", List.of(2), WRITTEN);
    }

    private Submission read(byte[] file) throws IOException {
        Files.write(folder.resolve("sent"), file);
        return read();
    }

    private Submission read() {
        var found = new Unpacker(new SubmissionReader(Course.of(small.repository()), null), folder).of(folder.resolve("sent"));
        assertThat(found).hasSize(1);
        return found.get(0);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] zip(String path, byte[] content) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes, Charset.forName("IBM850"))) {
            zip.putNextEntry(new ZipEntry(path));
            zip.write(content);
        }
        return bytes.toByteArray();
    }
}
