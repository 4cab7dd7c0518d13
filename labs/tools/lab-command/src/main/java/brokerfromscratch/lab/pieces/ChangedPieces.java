package brokerfromscratch.lab.pieces;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.yaml.snakeyaml.Yaml;

/** The file {@code pieces/changes.yaml}: the names of the pieces that each release has added or changed, by lab. */
public record ChangedPieces(NavigableMap<Integer, Map<Integer, List<String>>> byRelease) {
    public static final int UNKNOWN_RELEASE = 0;

    /** @param module the folder {@code solutions/31-38-own-broker} */
    public static ChangedPieces read(Path module) throws IOException {
        Map<Integer, Map<Integer, List<String>>> all = new Yaml().load(Files.readString(module.resolve("pieces/changes.yaml")));
        all.replaceAll((release, labs) -> labs == null ? Map.of() : labs);
        return new ChangedPieces(new TreeMap<>(all));
    }

    /** Returns the release whose pieces the book prints. */
    public int latest() {
        return byRelease.lastKey();
    }

    /** Returns the ids of the pieces that are known to have changed after a release. */
    public Set<String> after(int release) {
        return idsIn(byRelease.tailMap(release, false));
    }

    /** Returns the ids of the pieces that a project from this release may lack. If the release is unknown, that can be any. */
    public Set<String> possiblyAfter(int release) {
        return idsIn(byRelease.tailMap(release, release == UNKNOWN_RELEASE));
    }

    private static Set<String> idsIn(Map<Integer, Map<Integer, List<String>>> releases) {
        var ids = new HashSet<String>();
        releases.values().forEach(labs -> labs.forEach((lab, names) -> names.forEach(name -> ids.add(lab + "-" + name))));
        return ids;
    }
}
