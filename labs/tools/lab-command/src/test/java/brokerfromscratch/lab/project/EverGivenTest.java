package brokerfromscratch.lab.project;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.pieces.Pieces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The list of all code that was ever given to readers")
class EverGivenTest {
    private static final Path MODULE = Path.of("../../../solutions/31-38-own-broker");

    @Test
    @Tag("long")
    @DisplayName("has today's pieces and stubs")
    void isComplete() throws IOException {
        var file = MODULE.resolve(OurCode.EVER_GIVEN);
        var listed = new TreeMap<String, Set<String>>();
        Files.readAllLines(file).stream().map(line -> List.of(line.split(" ")))
            .forEach(words -> listed.put(words.get(0), new TreeSet<>(words.subList(1, words.size()))));
        var pieces = Pieces.read(MODULE);
        var tasks = pieces.tasks().stream().map(task -> task.task().method()).toList();
        var paths = new HashMap<String, String>();          // by text
        Stream.concat(pieces.all().stream(), pieces.withStubs().all().stream())
            .forEach(piece -> paths.put(String.join("\n", piece.after().code()), piece.path()));
        pieces.programAfter(31, 0).forEach((path, text) -> paths.put(text, path));
        PartScanner.partsIn(paths.keySet().stream().collect(Collectors.toMap(text -> text, text -> text)))
            .forEach((text, parts) ->
            parts.children().stream().flatMap(type -> keysIn(type, tasks)).map(OurCode::hashOf)
                .forEach(listed.computeIfAbsent(paths.get(text), any -> new TreeSet<>())::add));
        var lines = listed.entrySet().stream().map(each -> each.getKey() + " " + String.join(" ", each.getValue())).toList();
        if (System.getProperty("given.update") != null) {
            Files.writeString(file, String.join("\n", lines) + "\n");
        }

        assertThat(lines.equals(Files.readAllLines(file))).as("%s is stale; run: mvn verify -Pgenerate", file).isTrue();
    }

    private static Stream<String> keysIn(Part part, List<String> tasks) {
        var keys = new ArrayList<>(Statement.keysOf(part.statements()));
        for (var statement : part.statements()) {
            keys.add(Statement.wordingOf(statement.comments()));
            statement.comments().forEach(comment -> keys.add(Statement.wordingOf(List.of(comment))));
        }
        if (part.kind() == Part.Kind.METHOD && tasks.contains(part.name())) {
            keys.add(part.bodyKey());
        }
        return Stream.concat(keys.stream(), part.children().stream().flatMap(child -> keysIn(child, tasks)));
    }
}
