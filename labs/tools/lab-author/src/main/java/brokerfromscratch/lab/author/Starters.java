package brokerfromscratch.lab.author;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.marks.MarkedLayer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * All that is generated for one lab: its starters, the list of their signatures, and README.adoc.
 *
 * @param texts by path from the repository's root
 */
record Starters(LabPlaces places, Map<String, String> texts) {

    /** Generates the files in memory. A wrong mark, or a starter that does not compile, is an error. */
    static Starters generate(LabPlaces places) {
        var starters = places.layer().starters();
        var texts = new TreeMap<String, String>();
        starters.forEach((file, text) -> texts.put(places.inRepository(places.starters()) + "/" + file, text));
        var signatures = SignatureList.of(javaOnly(starters), places.inRepository(places.starters()),
            StarterLibraries.of(places));
        texts.put(places.inRepository(places.signatures()), String.join("\n", signatures) + (signatures.isEmpty() ? "" : "\n"));
        texts.put(places.inRepository(places.readme()), ReadmeText.of(places));
        return new Starters(places, texts);
    }

    private static Map<String, String> javaOnly(Map<String, String> starters) {
        return starters.entrySet().stream().filter(starter -> starter.getKey().endsWith(".java"))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (one, other) -> one, TreeMap::new));
    }

    /** Writes the files. Returns a line for each file that has changed. */
    List<String> write() throws IOException {
        var done = new ArrayList<String>();
        for (var text : texts.entrySet()) {
            var file = places.repository().root().resolve(text.getKey());
            if (!Files.exists(file) || !Files.readString(file).equals(text.getValue())) {
                Folders.write(file, text.getValue());
                done.add("wrote    " + text.getKey());
            }
        }
        for (var file : MarkedLayer.sourceFiles(places.starters())) {
            if (!texts.containsKey(places.inRepository(file))) {
                done.add(removeIfGenerated(file));
            }
        }
        return done;
    }

    /**
     * Deletes a file if there is a finished class with its name, because then it was generated. Other files were written by hand.
     */
    private String removeIfGenerated(Path file) throws IOException {
        if (Files.exists(places.finished().resolve(places.starters().relativize(file)))) {
            Files.delete(file);
            return "removed  " + places.inRepository(file) + ": the finished class has no lesson any more";
        }
        return "kept     " + places.inRepository(file) + ": there is no finished class of that name; is it needed?";
    }

    /** Compares the generated files with git's HEAD. Returns a line for each difference. */
    List<String> differencesFrom(GitHead head) {
        var differences = new ArrayList<String>();
        texts.forEach((file, want) -> difference(file, head.text(file), want).ifPresent(differences::add));
        head.filesBelow(places.inRepository(places.starters())).stream().filter(file -> !texts.containsKey(file))
                .forEach(file -> differences.add(file + ": HEAD has it, but the finished layer has no marks for it"));
        return differences;
    }

    private static Optional<String> difference(String file, Optional<String> got, String want) {
        if (got.isEmpty()) {
            return Optional.of(file + ": HEAD does not have it");
        }
        if (got.get().equals(want)) {
            return Optional.empty();
        }
        var gotLines = got.get().split("\n", -1);
        var wantLines = want.split("\n", -1);
        var line = 0;
        while (line < Math.min(gotLines.length, wantLines.length) - 1 && gotLines[line].equals(wantLines[line])) {
            line++;
        }
        return Optional.of("%s:%d: HEAD has \"%s\", but \"%s\" is generated".formatted(file, line + 1,
                gotLines[line].strip(), wantLines[line].strip()));
    }

    /** The starters alone, by the path below {@code src/main/java}. */
    Map<String, String> sources() {
        var prefix = places.inRepository(places.starters()) + "/";
        return texts.entrySet().stream().filter(text -> text.getKey().startsWith(prefix))
                .collect(Collectors.toMap(text -> text.getKey().substring(prefix.length()), Map.Entry::getValue));
    }

    String signatures() {
        return texts.get(places.inRepository(places.signatures()));
    }

    int count() {
        return sources().size();
    }

    void requireSome() {
        if (count() == 0) {
            throw new LabException("no class in %s has a lesson mark".formatted(places.inRepository(places.finished())));
        }
    }
}
