package brokerfromscratch.lab.check;

import brokerfromscratch.lab.marks.MarkedLayer;
import brokerfromscratch.lab.project.Earned;
import brokerfromscratch.lab.project.ProjectRecord;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The sizes and times of sources and resources. Comparing them ten times a second is cheap, and works on each system.
 *
 * @param places the small broker's record, without what was earned, because saving a verdict must not restart the checks
 */
public record Snapshot(Map<Path, Stamp> files, List<ProjectRecord> places) {
    record Stamp(long size, long timeMs) {}

    /** Returns the files whose change makes {@code lab watch} run this job again. */
    public static Snapshot of(CheckJob job) {
        var folders = Stream.of(job.sources(), job.sources().resolveSibling("resources"), job.checks());
        return of(Stream.concat(folders, job.judge().files().stream()).toList());
    }

    static Snapshot of(List<Path> folders) {
        var files = new TreeMap<Path, Stamp>();
        for (var folder : folders) {
            try {
                Files.walkFileTree(folder, new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                        var isResource = folder.endsWith("resources") && !file.getFileName().toString().startsWith(".");
                        if (MarkedLayer.isSource(file) || isResource || file.equals(folder)) {
                            files.put(file, new Stamp(attributes.size(), attributes.lastModifiedTime().toMillis()));
                        }
                        return FileVisitResult.CONTINUE;
                    }

                    /** An editor may be replacing the file. */
                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException e) {
                        return FileVisitResult.CONTINUE;
                    }
                });
            } catch (IOException e) {
                return new Snapshot(Map.of(), List.of());  // the folder is being changed; the next snapshot will be complete
            }
        }
        files.keySet().removeIf(file -> file.endsWith(ProjectRecord.PATH));
        return new Snapshot(files, folders.stream().flatMap(folder -> ProjectRecord.in(folder).stream())
            .map(record -> record.with(Earned.NOTHING)).toList());
    }

    /** Returns the time of the latest change, in milliseconds. If a file was deleted, it is the current time. */
    public long changedSince(Snapshot before) {
        return files.entrySet().stream().filter(file -> !file.getValue().equals(before.files.get(file.getKey())))
            .mapToLong(file -> file.getValue().timeMs()).max().orElseGet(System::currentTimeMillis);
    }
}
