package brokerfromscratch.lab.classroom.collecting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import brokerfromscratch.lab.classroom.SmallClass;
import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.classroom.platforms.Roster;
import brokerfromscratch.lab.classroom.platforms.Sender;
import brokerfromscratch.lab.course.Course;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A bulk download")
class DownloadTest {
    private static final String ONE = SmallClass.source(1, "return 1;");
    private static final String TWO = SmallClass.source(2, "return 2;");
    private static final Map<String, String> BOTH =
        Map.of("minibroker/segment/Step1.java", ONE, "minibroker/segment/Step2.java", TWO);

    @TempDir
    private Path folder;
    private SmallClass small;

    @BeforeEach
    void course() throws IOException {
        small = SmallClass.in(folder);
    }

    @Test
    @DisplayName("of Moodle has one submission for each person, with folders or without, and a reason if it cannot be read")
    void moodle() throws IOException {
        for (var between : List.of("/", "_/", "_")) {
            var found = read(Map.of("Student A_1_assignsubmission_file" + between + "Step1.java", ONE,
                "Student A_1_assignsubmission_file" + between + "more.zip", zip(Map.of("Step2.java", TWO)),
                "Student A_1_assignsubmission_onlinetext" + between + "onlinetext.html", "done",
                "Student B_2_assignsubmission_file" + between + "lab.tar.gz", "?",
                "Student C_3_assignsubmission_onlinetext" + between + "onlinetext.html", "see my repository",
                "Student C_4_assignsubmission_file" + between + "lab.zip", "damaged",
                "Default group_assignsubmission_file/.hidden/Step1.java", ONE));

            assertThat(found).extracting(Submission::who, Submission::labName).containsExactly(
                tuple("Default group", "02-segments"), tuple("Student A", "02-segments"), tuple("Student B", "02-segments"),
                tuple("Student C", "02-segments"), tuple("Student C", "02-segments"));
            assertThat(found.get(1).written()).isEqualTo(BOTH);
            assertThat(found.get(2).rejection()).contains("lab.tar.gz", "not a zip file");
            assertThat(found.get(3).rejection()).contains("no sources", "onlinetext.html");
            assertThat(found.get(4).rejection()).contains("lab.zip", "damaged");
        }
    }

    @Test
    @DisplayName("of Canvas has one submission for each person, also if it is late, a link, or anonymous")
    void canvas() throws IOException {
        var found = read(Map.of("astudent_11_901_Step1-1.java", ONE, "astudent_11_902_Step2.java", TWO,
            "bstudent_LATE_12_903_hand-in-02-B-2.zip", zip(Map.of(SmallClass.SOURCES + "Step1.java", ONE)),
            "cstudent_late_13_link.html", "a link", "LATE_anon_aB3x9_904_Step1.java", ONE, "group7_14_905_lab.7z", "?"));

        assertThat(found).extracting(each -> each.sender().label(), each -> each.sender().late(), each -> each.written().size())
            .containsExactly(tuple("anon_aB3x9", true, 1), tuple("astudent_11", false, 2), tuple("bstudent_12", true, 1),
                tuple("cstudent_13", true, 0), tuple("group7_14", false, 0));
    }

    @Test
    @DisplayName("keeps a person's hand-in files apart, because each is a version with its own signers")
    void versions() throws IOException {
        var sheet = "{\"name\": \"%s\", \"lab\": \"02\", \"edition\": 2}";
        var found = read(Map.of("a_11_901_1.zip", zip(Map.of(CoverSheet.FILE, sheet.formatted("A & B"),
            SmallClass.SOURCES + "Step1.java", ONE)), "a_11_902_2.zip", zip(Map.of(CoverSheet.FILE, sheet.formatted("A"),
            SmallClass.SOURCES + "Step2.java", TWO))));
        assertThat(found).extracting(each -> each.sheet().name(), each -> each.written().size())
            .containsExactly(tuple("A & B", 1), tuple("A", 1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"team_1", "7", "lab1"})
    @DisplayName("of Canvas can be from a group whose name looks like an id or a lab")
    void canvasGroup(String group) {
        assertThat(Sender.of(group + "_11_901_hand-in-02-A.zip")).get().extracting(Sender::name, Sender::id, Sender::upload)
            .containsExactly(group, "11", "901");
    }

    @Test
    @DisplayName("of Moodle is anonymous in any language if all its senders have one name")
    void anonymous() throws IOException {
        var found = read(Map.of("Deltaker_1_assignsubmission_file/Step1.java", ONE, "Deltaker_2_assignsubmission_file/Step2.java",
            TWO));
        assertThat(Intake.of(List.of(found), null, false, Roster.NONE).wanted()).hasSize(2)
            .allMatch(each -> each.sender().anonymous());
    }

    @Test
    @DisplayName("is the same after it was unpacked")
    void unpacked() throws IOException {
        small.write("sent/astudent_11_901_Step1.java", ONE);
        small.write("sent/astudent_11_902_Step2.java", TWO);
        small.write("sent/Student B_2_assignsubmission_file/Step1.java", ONE);
        small.write("sent/Student B_2_assignsubmission_onlinetext/onlinetext.html", "done");

        assertThat(read(folder.resolve("sent"))).extracting(Submission::who, each -> each.written().size())
            .containsExactly(tuple("Student B", 1), tuple("astudent", 2));
    }

    @Test
    @DisplayName("that somebody has put together by hand has a row for each folder, too")
    void byHand() throws IOException {
        var found = read(Map.of("class/A/src/Step1.java", ONE, "class/B/lab.zip", zip(Map.of("Step1.java", ONE)),
            "class/C/a.pdf", ""));

        assertThat(found).extracting(Submission::file, each -> each.written().size()).containsExactly(
            tuple("download.zip/class/A/src", 1), tuple("download.zip/class/B/lab.zip", 1), tuple("download.zip/class/C", 0));
    }

    @Test
    @DisplayName("places a source by its class, and takes the last version that is not the starter")
    void renamed() throws IOException {
        var starter = TextFiles.sourcesIn(small.lab().sources()).get("Step2.java");
        var found = read(Map.of("A_1_assignsubmission_file/Step1-9.java", SmallClass.source(1, "return 9;"),
            "A_1_assignsubmission_file/Step1-10.java", ONE, "A_1_assignsubmission_file/Step2 (1).java", starter,
            "A_1_assignsubmission_file/Answer.java.txt", TWO, "A_1_assignsubmission_file/notes.txt", "the class Step3 is hard",
            "A_1_assignsubmission_file/Step1Check.java", SmallClass.check("Step1Check", 1, 1),
            "B_2_assignsubmission_file/" + SmallClass.SOURCES + "Step1 copy.java", SmallClass.source(1, "return 9;"),
            "B_2_assignsubmission_file/" + SmallClass.SOURCES + "Step1.java", ONE,
            "B_2_assignsubmission_file/" + SmallClass.SOURCES + "Step2-1.java", TWO,
            "B_2_assignsubmission_file/" + SmallClass.SOURCES + "Step2.java", starter));

        assertThat(found).extracting(Submission::written).containsExactly(BOTH, BOTH);
        assertThat(found.get(0).notes()).singleElement().asString().contains("several versions", "Step1-10.java");
    }

    @Test
    @DisplayName("has limits for each person, not for the class")
    @Tag("long")
    void limits() throws IOException {
        var files = new TreeMap<>(Map.of("Z_99_assignsubmission_file/Step1.java", "x".repeat(2 << 20)));
        var large = ONE + "//" + "x".repeat(1_000_000);
        for (int id = 1; id <= 22; id++) {
            files.put("Student_" + id + "_assignsubmission_file/" + SmallClass.SOURCES + "Step1.java", large);
        }

        assertThat(read(files)).hasSize(23).filteredOn(each -> each.rejection() != null).extracting(Submission::who)
            .containsExactly("Z");
    }

    private List<Submission> read(Map<String, String> files) throws IOException {
        TextFiles.write(folder.resolve("download.zip"), zip(files).getBytes(StandardCharsets.ISO_8859_1));
        return read(folder.resolve("download.zip"));
    }

    private List<Submission> read(Path named) throws IOException {
        var inbox = Inbox.of(named, small.repository());
        return inbox.read(inbox.sent(List.of()), Course.of(small.repository()), null, folder.resolve("work")).stream()
            .flatMap(List::stream).toList();
    }

    /** A character stands for a byte here, so that a zip file can be the content of a file. */
    private static String zip(Map<String, String> files) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            for (var file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue().getBytes(StandardCharsets.ISO_8859_1));
            }
        }
        return bytes.toString(StandardCharsets.ISO_8859_1);
    }
}
