package brokerfromscratch.lab.answers;

import brokerfromscratch.lab.answers.Part.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

/**
 * A file, member or statement that the reader has added, and its place in the new program.
 *
 * @param owner  the class of a member, or the member of a statement; null for a file
 * @param parent the class or block of our new version that gets it; null for a file
 * @param offset where it belongs in the text of that version
 */
record Addition(String path, Part owner, Part part, Part parent, int offset) {
    /**
     * Returns the additions that some answers need.
     *
     * @param withUnused true to include the other files and members, with the lines of constructors that set them up
     */
    static List<Addition> neededBy(Collection<Part> answers, List<Addition> all, boolean withUnused) {
        var needed = new ArrayList<Addition>();
        all.stream().filter(each -> !each.isStatement() && answers.stream().anyMatch(each::isNamedIn)).forEach(needed::add);
        addRelated(needed, all);
        if (withUnused) {
            all.stream().filter(each -> !each.isStatement() && !needed.contains(each)).forEach(needed::add);
            addRelated(needed, all.stream().filter(each -> each.isStatement() && each.owner.isConstructor()).toList());
        }
        return all.stream().filter(needed::contains).toList();
    }

    private static void addRelated(List<Addition> needed, List<Addition> candidates) {
        for (int index = 0; index < needed.size(); index++) {
            var known = needed.get(index);
            candidates.stream().filter(each -> !needed.contains(each) && known.needs(each)).forEach(needed::add);
        }
    }

    /** Code needs what it names. A field also needs the code that may set it, and a method needs the lines that call it. */
    private boolean needs(Addition other) {
        var mayChangeThis = part.is(Kind.FIELD) || other.isStatement() || other.part.is(Kind.INITIALIZER);
        return other.isVisibleTo(this) && other.isNamedIn(part) || mayChangeThis && isVisibleTo(other) && isNamedIn(other.part);
    }

    private boolean isVisibleTo(Addition other) {
        return !isStatement() || other.owner == owner;
    }

    private boolean isNamedIn(Part code) {
        return !Collections.disjoint(part.names(), code.words());
    }

    Place place() {
        var shown = part.is(Kind.FILE) && !part.children().isEmpty() ? part.children().get(0) : part;
        return Place.of(path, shown, shown.firstCode());
    }

    private boolean isStatement() {
        return part.is(Kind.STATEMENT);
    }
}
