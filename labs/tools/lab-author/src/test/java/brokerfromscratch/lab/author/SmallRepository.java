package brokerfromscratch.lab.author;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.steps.LabFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A repository with one lab, 02, of two steps, whose layer is one class. */
public final class SmallRepository {
    public static final String TALLY = "minibroker/segment/Tally.java";
    static final String FINISHED_TALLY = "solutions/02-segments/src/main/java/" + TALLY;
    public static final String LAB_YAML = """
        lab: "02"
        name: segments
        title: Segments
        packageName: minibroker.segment
        learn: to count
        moment: it counts
        steps:
          - {number: 1, title: Count up, kind: core, minutes: 10, file: Tally.java, member: up,
             hints: [{level: idea, text: one more}]}
          - {number: 2, title: Look, kind: stretch, minutes: 5, file: Tally.java, member: count,
             hints: [{level: idea, text: look}]}
        """;
    public static final String FINISHED = """
        package minibroker.segment;

        import java.util.ArrayList;
        import java.util.List;

        /** Counts. */
        public final class Tally {
            private final List<String> seen = new ArrayList<>();
            private int count;

            /** One more. */
            public void up(String what) {
                seen.add(what);
                // lesson::step1[todo="one more"]
                // tag::up[]
                count = atLeastOne(count + 1);
                // end::up[]
                // end::step1
            }

            // lesson-member::step1[]
            private static int atLeastOne(int number) {
                return Math.max(1, number);
            }
            // end::step1

            /** How many. */
            public int count() {
                // lesson::step2[todo="look"]
                return count;
                // end::step2
            }
        }
        """;

    private static final String CHAPTER = """
        = 02 Segments
        :layer: solutions/02-segments/src/main/java/minibroker/segment

        An idea.

        // tag::step-1[]
        [#step-1]
        == Step 1: Count up

        See xref:../glossary.adoc#count[the glossary], <<step-2>> and <<idea,the idea>>.

        [source,java]
        ----
        include::{root}/{layer}/Tally.java[tag=up,indent=0]
        ----
        // end::step-1[]

        == If you have another evening

        // tag::step-2[]
        === Step 2: Look
        // end::step-2[]
        """;

    private final Path root;

    private SmallRepository(Path root) {
        this.root = root;
    }

    public static SmallRepository in(Path folder) throws IOException {
        var repository = new SmallRepository(folder);
        repository.write("labs/02-segments/lab.yaml", LAB_YAML);
        repository.write(FINISHED_TALLY, FINISHED);
        repository.write("book/chapters/02-segments.adoc", CHAPTER);
        repository.write("solutions/00-event-loop/src/main/java/minibroker/runtime/TodoError.java", """
            package minibroker.runtime;

            public final class TodoError extends Error {
                public static TodoError todo(String message) {
                    return new TodoError();
                }
            }
            """);
        return repository;
    }

    public void write(String file, String text) throws IOException {
        Files.createDirectories(path(file).getParent());
        Files.writeString(path(file), text);
    }

    Path path(String file) {
        return root.resolve(file);
    }

    Repository repository() {
        return new Repository(root);
    }

    LabPlaces lab() {
        return LabPlaces.of(Course.of(repository()).lab("02"));
    }

    public LabFile labFile() {
        return lab().lab();
    }
}
