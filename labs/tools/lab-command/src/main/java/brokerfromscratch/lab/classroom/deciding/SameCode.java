package brokerfromscratch.lab.classroom.deciding;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the versions in one lab that have the same code, although their authors didn't work together. It costs no points. */
public final class SameCode {
    private final Map<String, List<Version>> byFingerprint = new HashMap<>();
    private final List<Version> jointFiles;

    /**
     * @param others  the people of each other version that has this code
     * @param sources the names of the files with it
     */
    public record Match(List<List<Integer>> others, List<String> sources) {}

    /** @param jointFiles the versions of all labs that have several people */
    SameCode(List<Version> versions, List<Version> jointFiles) {
        this.jointFiles = jointFiles;
        versions.forEach(version -> version.grade().copies().fingerprints().values()
            .forEach(print -> byFingerprint.computeIfAbsent(print, _ -> new ArrayList<>()).add(version)));
    }

    List<Match> of(Version one) {
        var formerPartners = formerPartners(one);
        var sourcesByOthers = new LinkedHashMap<List<List<Integer>>, List<String>>();
        one.grade().copies().fingerprints().forEach((source, print) -> {
            var others = strangers(one, byFingerprint.get(print)).map(Version::people)
                .filter(people -> Collections.disjoint(formerPartners, people)).distinct().toList();
            if (!others.isEmpty()) {
                sourcesByOthers.computeIfAbsent(others, _ -> new ArrayList<>()).add(source);
            }
        });
        return sourcesByOthers.entrySet().stream().map(each -> new Match(each.getKey(), each.getValue())).toList();
    }

    /** The small broker is one project for all weeks, so former partners still have the code that they wrote together. */
    private Set<Integer> formerPartners(Version one) {
        if (one.grade().tasks().isEmpty()) {
            return Set.of();
        }
        return partnersIn(jointFiles.stream().filter(file -> !file.grade().tasks().isEmpty())
            .filter(file -> file.grade().week().compareTo(one.grade().week()) < 0), one);
    }

    /** Returns those of the versions with the same code that aren't from the same people or their partners. */
    private static Stream<Version> strangers(Version one, List<Version> withSameCode) {
        var partners = partnersIn(withSameCode.stream(), one);
        return withSameCode.stream().filter(other -> other != one)
            .filter(other -> Collections.disjoint(partners, other.people()) || disagree(one, other));
    }

    /** If two senders disagree about who has worked with whom, one may have added a name to hide a copy. */
    private static boolean disagree(Version one, Version other) {
        var senders = one.credit().senders();
        var hasOtherSender = !senders.isEmpty() && Collections.disjoint(senders, other.credit().senders());
        return hasOtherSender && one.grade().week().equals(other.grade().week()) && !one.people().equals(other.people());
    }

    private static Set<Integer> partnersIn(Stream<Version> files, Version one) {
        return files.map(Version::people).filter(people -> !Collections.disjoint(people, one.people())).flatMap(List::stream)
            .collect(Collectors.toSet());
    }
}
