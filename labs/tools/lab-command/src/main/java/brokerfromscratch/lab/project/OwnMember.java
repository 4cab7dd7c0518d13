package brokerfromscratch.lab.project;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A member or class that the reader has added.
 *
 * @param owner the simple name of the class around it; empty for a top-level class
 */
record OwnMember(String path, String owner, Part part) {
    /** Returns the members that an answer needs: those that it names, and those that may set such a field. */
    static List<OwnMember> neededBy(Part answer, List<OwnMember> all) {
        var needed = new ArrayList<>(all.stream().filter(each -> each.isNamedIn(answer)).toList());
        for (int index = 0; index < needed.size(); index++) {
            var known = needed.get(index);
            all.stream().filter(each -> !needed.contains(each))
                .filter(each -> each.isNamedIn(known.part) || each.maySet(known))
                .forEach(needed::add);
        }
        return needed;
    }

    private boolean maySet(OwnMember other) {
        return other.part.kind() == Part.Kind.FIELD && other.isNamedIn(part);
    }

    private boolean isNamedIn(Part code) {
        return !Collections.disjoint(part.names(), code.words());
    }
}
