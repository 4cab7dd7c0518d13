package brokerfromscratch.lab.project;

import brokerfromscratch.lab.pieces.Piece;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The declarations around a line that doesn't compile.
 *
 * @param signatures of the class, and then of its member. An import has neither
 */
record ErrorSite(String path, List<String> signatures) {
    static ErrorSite of(Place place, Map<String, String> files) {
        var path = place.path();
        var text = files.get(path);
        var lineStart = text.lines().limit(Math.max(0, place.line() - 1)).mapToInt(line -> line.length() + 1).sum();
        var offset = text.indexOf(place.text(), lineStart);
        return new ErrorSite(path, PartScanner.partsIn(Map.of(path, text)).get(path).children().stream()
            .flatMap(type -> Stream.concat(Stream.of(type), type.children().stream()))
            .filter(part -> part.contains(offset)).map(Part::signature).toList());
    }

    /** Returns the member as a {@link Merge} names it when it is to be restored. */
    Optional<String> member() {
        return signatures.stream().skip(1).findFirst().map(signature -> path + signature);
    }

    Optional<Piece> taskIn(ReaderProject project) {
        return project.tasks().stream()
            .filter(task -> project.method(task).filter(method -> isIn(task.path(), method)).isPresent()).findFirst();
    }

    Optional<OwnMember> ownMemberIn(ReaderProject project) {
        return project.own().stream().filter(own -> isIn(own.path(), own.part())).findFirst();
    }

    private boolean isIn(String file, Part part) {
        return file.equals(path) && signatures.contains(part.signature());
    }
}
