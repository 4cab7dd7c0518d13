package brokerfromscratch.lab.project;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A member or class that the reader has added.
 *
 * @param owner the simple name of the class around it; empty for a top-level class
 */
record OwnMember(String path, String owner, Part part) {
    /** Returns the members that this one needs: those that it uses, and those that may set such a field. */
    List<OwnMember> needs(List<OwnMember> all, BiPredicate<OwnMember, OwnMember> isUsedBy) {
        var needed = new ArrayList<>(all.stream().filter(each -> isUsedBy.test(each, this)).toList());
        for (int index = 0; index < needed.size(); index++) {
            var known = needed.get(index);
            var isField = known.part.kind() == Part.Kind.FIELD;
            all.stream().filter(each -> !needed.contains(each))
                .filter(each -> isUsedBy.test(each, known) || isField && isUsedBy.test(known, each))
                .forEach(needed::add);
        }
        return needed;
    }

    /** Returns false if the user's code can't mean this member, even if it has a variable or a method of the same name. */
    boolean mayBeUsedBy(OwnMember user) {
        if (part.isPrivate() && !path.equals(user.path) || !hasNameAmongWordsOf(user)) {
            return false;
        }
        if (part.kind() == Part.Kind.CLASS || part.isConstructor()) {
            return true;
        }
        var words = user.part.wordsInOrder();
        return IntStream.range(1, words.size() - 1).filter(index -> part.names().contains(words.get(index)))
            .anyMatch(index -> fitsBetween(words.get(index - 1), words.get(index + 1), user));
    }

    private boolean fitsBetween(String before, String after, OwnMember user) {
        var isMethodReference = before.equals(":");
        var fitsKind = part.kind() == Part.Kind.METHOD ? after.equals("(") || isMethodReference : !after.equals("(");
        var isInScope = path.equals(user.path) || before.equals(".") || isMethodReference || isBroughtInBy(user);
        return fitsKind && isInScope;
    }

    /** Returns true if the user's file imports this member statically, or inherits from its class. */
    private boolean isBroughtInBy(OwnMember user) {
        return Pattern.compile("\\b(import\\s+static|extends|implements)\\b[^;{]*\\b" + Pattern.quote(owner) + "\\b")
            .matcher(user.part.source()).find();
    }

    boolean hasNameAmongWordsOf(OwnMember user) {
        return !Collections.disjoint(part.names(), user.part.words());
    }
}
