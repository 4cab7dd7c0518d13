package brokerfromscratch.lab.publish;

import brokerfromscratch.lab.EditorText;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.marks.MarkedLayer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * The sources of a lab. They are read once, so the learner can go on editing while they are checked.
 *
 * @param sources by their paths below {@code src/main/java}
 */
record LabSnapshot(CourseLab lab, Map<String, byte[]> sources) {
    static LabSnapshot read(CourseLab lab, Path root) throws IOException {
        var sources = new TreeMap<String, byte[]>();
        for (var file : MarkedLayer.sourceFiles(root)) {
            sources.put(MarkedLayer.name(root, file), Files.readAllBytes(file));
        }
        return new LabSnapshot(lab, sources);
    }

    /** Returns the path of a lab's sources in the published folder. Part VIII is the project of that folder. */
    static String placeOf(CourseLab lab) {
        return (lab instanceof OwnBrokerLab ? "" : "labs/" + lab.folder() + "/") + "src/main/java";
    }

    /** Returns the path of a lab's recording in the published folder. */
    static String recordingOf(CourseLab lab) {
        return "recordings/" + (lab instanceof OwnBrokerLab ? "examination" : lab.folder()) + ".svg";
    }

    boolean isOwnBroker() {
        return lab instanceof OwnBrokerLab;
    }

    /** Returns the sources by their paths in the published folder. */
    Map<String, byte[]> files() {
        var files = new TreeMap<String, byte[]>();
        sources.forEach((name, bytes) -> files.put(placeOf(lab) + "/" + name, bytes));
        return files;
    }

    /** Returns the texts of the sources that differ from the starter. */
    Map<String, String> written() {
        var starters = lab.starters().texts();
        var written = new TreeMap<String, String>();
        sources.forEach((name, bytes) -> written.put(name, EditorText.decoded(bytes)));
        written.entrySet().removeIf(file -> file.getValue().equals(starters.get(file.getKey())));
        return written;
    }

    /** Makes the sources the only content of a folder, and returns it. */
    Path copyTo(Path folder) throws IOException {
        Folders.empty(folder);
        for (var source : sources.entrySet()) {
            var file = folder.resolve(source.getKey());
            Files.createDirectories(file.getParent());
            Files.write(file, source.getValue());
        }
        return folder;
    }
}
