package brokerfromscratch.lab.author;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.check.PackageLine;
import brokerfromscratch.lab.marks.MarkedLayer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * Sources that are checked instead of a learner's.
 *
 * @param files texts by the path below the source folder, with slashes
 */
record TrialSources(Map<String, String> files) {
    TrialSources {
        files = new TreeMap<>(files);
    }

    /** The finished files that contain lessons. They keep their marks, so that line numbers are those of the finished layer. */
    static TrialSources finished(MarkedLayer layer) {
        var files = new TreeMap<String, String>();
        layer.sources().forEach(source -> files.put(source.file(), String.join("\n", source.lines()) + "\n"));
        return new TrialSources(files);
    }

    TrialSources with(String file, String text) {
        var changed = new TreeMap<>(files);
        changed.put(file, text);
        return new TrialSources(changed);
    }

    /**
     * Returns the same sources with the files of a folder. Their package line tells which files they replace; for a manifest, it
     * is its name.
     */
    TrialSources withFilesOf(Path folder) {
        var changed = this;
        for (var file : MarkedLayer.sourceFiles(folder)) {
            var text = MarkedLayer.text(file);
            changed = changed.with(folderOf(file, text) + "/" + file.getFileName(), text);
        }
        return changed;
    }

    private String folderOf(Path file, String text) {
        var sameName = files.keySet().stream().filter(name -> name.endsWith("/" + file.getFileName())).findFirst();
        if (file.toString().endsWith(".yaml") && sameName.isPresent()) {
            return sameName.get().substring(0, sameName.get().lastIndexOf('/'));
        }
        var folder = PackageLine.folderIn(text);
        if (folder.isEmpty()) {
            throw new LabException(file + " has no package line");
        }
        return folder;
    }

    /** Writes the files into a folder, which is emptied before. */
    Path writeTo(Path folder) {
        try {
            return Folders.fill(folder, files);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
