package brokerfromscratch.lab.slips;

import brokerfromscratch.lab.pieces.Piece;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds all differences between a project and our program at the reader's position. */
final class Comparison {
    private final GuidedWay book;
    private final Matching matching;
    private final Set<String> revised;
    private final List<Finding> findings = new ArrayList<>();
    private boolean meetsRevisedPieces;

    /** @param revised the ids of the pieces that have changed since the project was begun. They get no findings */
    Comparison(GuidedWay book, List<Outline> files, Matching matching, Set<String> revised) {
        this.book = book;
        this.matching = matching;
        this.revised = revised;
        book.history().keySet().forEach(this::compare);
        files.forEach(file -> findings.addAll(Imports.compare(file.source(), book, matching.reached())));
    }

    private void compare(String member) {
        var version = matching.ours(member);
        var editors = book.editorsOf(member, version.index());
        if (version.code().isEmpty() && editors.isEmpty()) {
            return;
        }
        var ours = matching.compared(member, version.code());
        for (var difference : differencesIn(member, ours, editors)) {
            var remover = removerOf(difference, editors);
            var piece = remover.orElseGet(() -> authorOf(difference, member, ours));
            var isUntyped = difference.yours().isEmpty() || remover.isPresent();
            if (isRevised(piece) || !isUntyped && mayBeOlder(difference, member)) {
                meetsRevisedPieces = true;
            } else if (!isUntyped || book.pieces().indexOf(piece) <= matching.reached()) {
                findings.add(Finding.of(difference, piece, remover.isPresent()));
            }
        }
    }

    /** Leaves out the order of cases, and the lines that serve the reader's own members, such as an answer's field. */
    private List<Difference> differencesIn(String member, Code ours, List<Piece> editors) {
        var all = new ArrayList<>(Difference.between(matching.compared(member, matching.yours(member)), ours));
        all.removeIf(each -> each.isMove() && (each.ours().first().is("case") || member.endsWith("{}")));
        var additions = all.stream().filter(each -> each.ours().isEmpty() && ours.sharedWith(each.yours()) == 0)
            .filter(each -> removerOf(each, editors).isEmpty()).toList();
        if (additions.stream().map(Difference::yours).anyMatch(matching::usesOwnMember)) {
            all.removeAll(additions);
        }
        matching.copiesOf(member).forEach(copy -> all.add(new Difference(copy.statements().get(0), Code.NONE, null)));
        return all;
    }

    /** Returns the last of these pieces whose listing strikes out the reader's line. */
    private static Optional<Piece> removerOf(Difference difference, List<Piece> editors) {
        if (difference.yours().isEmpty() || difference.isMove()) {
            return Optional.empty();
        }
        var line = difference.firstIn(difference.yours()).line().replaceAll("\\s", "");
        return editors.stream().filter(piece -> piece.removed().stream().anyMatch(old -> old.replaceAll("\\s", "").equals(line)))
            .reduce((older, newer) -> newer);
    }

    /** If lines have changed places, the newest piece among them is the one that was put in the wrong place. */
    private Piece authorOf(Difference difference, String member, Code ours) {
        if (!difference.ours().isEmpty() && !difference.isMove()) {
            return book.authorOf(difference.firstIn(difference.ours()));
        }
        var involved = difference.isMove() ? difference.crossedIn(matching.yours(member)) : difference.yours();
        return ours.statements().stream().filter(our -> our.size() > 2 && involved.sharedWith(our) > 0)
            .map(our -> book.authorOf(our.first())).max(Comparator.comparingInt(book.pieces()::indexOf))
            .orElseGet(() -> book.pieces().get(Math.max(0, matching.ours(member).index())));
    }

    /** The reader may have typed this member before we revised it, so an extra or moved line may come from the book. */
    private boolean mayBeOlder(Difference difference, String member) {
        return (difference.ours().isEmpty() || difference.isMove())
            && book.editorsOf(member, book.pieces().size()).stream().anyMatch(this::isRevised);
    }

    boolean isRevised(Piece piece) {
        return revised.contains(piece.id());
    }

    List<Finding> findings() {
        return findings;
    }

    boolean meetsRevisedPieces() {
        return meetsRevisedPieces;
    }
}
