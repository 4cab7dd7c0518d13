package brokerfromscratch.lab.project;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One of our classes that a project should have by now, but doesn't have or use where we put it.
 *
 * @param path    of our file
 * @param foundAt its declaration under another name or in another file; empty if it is gone
 */
public record MisplacedClass(String path, Optional<Place> foundAt) {
    public static List<MisplacedClass> allIn(ReaderProject project) {
        var step = project.position().step();
        var expected = new TreeMap<>(project.given());
        if (!project.position().isRecorded()) {     // then a missing file doesn't count as given
            expected.putAll(PartScanner.partsIn(project.ours().pieces().programAfter(step.lab(), step.step())));
        }
        return expected.entrySet().stream().filter(file -> !project.syntaxErrors().containsKey(file.getKey()))
            .flatMap(file -> lookFor(file.getValue().children().get(0), file.getKey(), project).stream()).toList();
    }

    private static Optional<MisplacedClass> lookFor(Part ours, String path, ReaderProject project) {
        var ownClasses = project.own().stream().filter(own -> own.part().kind() == Part.Kind.CLASS);
        var isInPlace = Stream.ofNullable(project.parts().get(path)).flatMap(file -> file.children().stream())
            .anyMatch(type -> type.name().equals(ours.name()));
        if (isInPlace) {
            return placeOf(ownClasses.filter(own -> isImportedInstead(own, ours, project)))
                .map(twin -> new MisplacedClass(path, Optional.of(twin)));
        }
        return Optional.of(new MisplacedClass(path,
            placeOf(ownClasses.filter(own -> own.part().name().equals(ours.name()) || resembles(own.part(), ours)))));
    }

    private static boolean isImportedInstead(OwnMember own, Part ours, ReaderProject project) {
        var line = "import " + own.path().replaceFirst("\\.java$", ";").replace('/', '.');
        return own.part().name().equals(ours.name()) && resembles(own.part(), ours)
            && project.parts().values().stream().anyMatch(file -> file.imports().contains(line));
    }

    private static boolean resembles(Part theirs, Part ours) {
        var members = ours.children().stream().filter(member -> !member.isConstructor()).toList();
        var hasMostMembers = 2 * Part.pair(members, theirs.children()).size() > members.size();
        return hasMostMembers || theirs.code().replace(theirs.name(), ours.name()).equals(ours.code());
    }

    private static Optional<Place> placeOf(Stream<OwnMember> classes) {
        return classes.findFirst().map(own -> Place.of(own.path(), own.part()));
    }
}
