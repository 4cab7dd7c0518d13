package brokerfromscratch.lab.slips;

import brokerfromscratch.lab.pieces.Piece;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds all differences between a project and our program at the reader's position. */
record Comparison(GuidedWay book, List<Outline> files, Position position) {
    Comparison(GuidedWay book, List<Outline> files) {
        this(book, files, new Position(book, files));
    }

    List<Finding> findings() {
        var found = new ArrayList<Finding>();
        var typed = new HashSet<Piece>();               // the reader has at least one line of these, right or wrong
        book.history().keySet().forEach(member -> compare(member, found, typed));
        var findings = new ArrayList<>(found.stream().filter(each -> typed.contains(each.piece())).toList());
        found.stream().filter(each -> !typed.contains(each.piece()))
            .collect(Collectors.groupingBy(Finding::piece, LinkedHashMap::new, Collectors.toList()))
            .values().forEach(ofPiece -> findings.add(skipped(ofPiece)));
        files.forEach(file -> findings.addAll(imports(file.source())));
        return findings;
    }

    private void compare(String member, List<Finding> found, Set<Piece> typed) {
        var version = position.ours(member);
        if (version.index() == GuidedWay.START && version.code().isEmpty()) {
            return;
        }
        var ours = position.compared(member, version.code());
        var differences = Difference.between(position.compared(member, position.yours(member)), ours).stream()
            .filter(each -> !(each.isMove() && (each.ours().first().is("case") || member.endsWith("{}")))).toList();
        ours.statements().stream().filter(our -> our.size() > 1 && differences.stream().noneMatch(any -> any.ours().equals(our)))
            .forEach(same -> typed.add(book.authorOf(same.first())));
        for (var difference : differences) {
            var remover = book.removerOf(difference.yours(), member, version.index());
            var token = difference.ours().isEmpty() ? difference.near() : difference.firstIn(difference.ours());
            var piece = remover.orElseGet(() -> token == null ? book.pieces().get(version.index()) : book.authorOf(token));
            if (!difference.yours().isEmpty() && remover.isEmpty()) {
                typed.add(piece);
            }
            var isRevised = EarlierRelease.explainsOrder(difference, member, position.yours(member))
                || EarlierRelease.explains(difference, member)
                && !(difference.ours().isEmpty() && book.hasEver(member, difference.yours()));
            var finding = describe(difference, piece, remover.isPresent(), isRevised);
            if (found.stream().noneMatch(other -> other.place().equals(finding.place()) && other.piece() == piece)) {
                found.add(finding);
            }
        }
    }

    private Finding describe(Difference difference, Piece piece, boolean isOld, boolean isRevised) {
        var yours = difference.firstIn(difference.yours());
        var ours = difference.firstIn(difference.ours());
        var near = difference.near();
        if (difference.isMove() && ours.is("}")) {
            return new Finding(Finding.Kind.CHANGE, piece, near.place(), "in the book, a } follows this line", near, null);
        }
        var isAddition = !isOld && (ours == null || position.usesOwnMember(difference.yours()));
        var place = yours != null ? yours.place() : near != null ? near.place() : piece.file();
        var remark = difference.isMove() ? "in the book, this comes after your line " + near.lineNumber()
            : yours == null ? near == null ? "this is missing" : "code is missing after this line"
            : ours != null ? "" : isOld ? "the piece removes this line" : "the book doesn't have this line";
        return new Finding(isAddition ? Finding.Kind.ADDITION : Finding.Kind.CHANGE, piece, place, remark, yours,
            difference.isMove() ? null : ours, difference.yours().distanceTo(difference.ours()), isRevised);
    }

    private static Finding skipped(List<Finding> ofPiece) {
        var first = ofPiece.get(0);
        return new Finding(Finding.Kind.SKIPPED, first.piece(), first.place(), "skipped? You already have later pieces",
            first.yours(), first.ours(), ofPiece.stream().mapToInt(Finding::size).sum(),
            ofPiece.stream().allMatch(Finding::isRevised));
    }

    /** Finds the classes that a file uses without our import. An IDE offers several classes called Node or Record. */
    private List<Finding> imports(Source source) {
        var found = new LinkedHashMap<String, Finding>();
        var code = String.join(" ", new Code(source.tokens()).words());
        for (var piece : book.pieces().subList(0, position.reached() + 1)) {
            for (var line : piece.file().equals(source.name()) ? piece.addedImports() : List.<String>of()) {
                var name = line.replaceAll(".*\\.|;", "");
                var yours = Pattern.compile("(?m)^\\h*import\\s.*\\." + name + ";").matcher(source.text()).results().findFirst();
                var isImported = yours.map(any -> any.group().endsWith(line.substring("import ".length())))
                    .orElse(source.text().contains(line.replace(name + ";", "*;")));
                if (!isImported && Pattern.compile("(?<!\\.) " + name + " ").matcher(code).find()) {
                    var token = yours.map(any -> source.at(any.start())).orElse(null);
                    found.put(line, new Finding(Finding.Kind.IMPORT, piece, token == null ? source.name() : token.place(),
                        token == null ? "this import is missing" : "", token, new Source(source.name(), line).at(0)));
                }
            }
        }
        return List.copyOf(found.values());
    }
}
