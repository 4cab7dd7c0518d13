package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import java.io.IOException;
import java.nio.file.Path;

/** An instructor's clone and a folder for submissions. The lab has two steps: {@code Step1.answer()} must return 1, and so on. */
public record SmallClass(Path folder) {
    public static final String SOURCES = "labs/02-segments/src/main/java/minibroker/segment/";
    public static final String YAML = """
        lab: "02"
        name: segments
        packageName: minibroker.segment
        edition: 2
        steps:
          - {number: 1, title: One, kind: core, file: Step1.java}
          - {number: 2, title: Two, kind: core, file: Step2.java}
        """;

    public static SmallClass in(Path folder) throws IOException {
        var small = new SmallClass(folder);
        small.write("clone/labs/02-segments/lab.yaml", YAML);
        for (int step = 1; step <= 2; step++) {
            small.write("clone/" + SOURCES.replace("labs/", "solutions/") + "Step" + step + ".java",
                source(step, "// lesson::step%d[todo=\"answer\"]\n        return %<d;\n        // end::step%<d".formatted(step)));
            small.write("clone/" + SOURCES.replace("main", "test") + "Step" + step + "Check.java",
                check("Step" + step + "Check", step, step));
        }
        TextFiles.writeAll(small.lab().home().resolve("src/main/java"), small.lab().starters().texts());
        return small;
    }

    public static String source(int step, String body) {
        return "package minibroker.segment;\n\nclass Step%d {\n    static int answer() {\n        %s\n    }\n}\n"
            .formatted(step, body);
    }

    public static String check(String name, int step, int expected) {
        return """
            package minibroker.segment;
            import brokerfromscratch.testkit.check.*;
            @Step(%d) class %s {
                @org.junit.jupiter.api.Test void answers() { Expect.expect("the answer", Step%1$d.answer()).toBe(%d, ""); }
            }
            """.formatted(step, name, expected);
    }

    public Repository repository() {
        return new Repository(folder.resolve("clone"));
    }

    public CourseLab lab() {
        return Course.of(repository()).lab("02");
    }

    public void write(String path, String text) throws IOException {
        TextFiles.write(folder.resolve(path), text);
    }
}
