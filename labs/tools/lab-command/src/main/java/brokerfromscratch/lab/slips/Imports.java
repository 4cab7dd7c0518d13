package brokerfromscratch.lab.slips;

import brokerfromscratch.lab.pieces.Piece;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Checks that each name in our file means the same class in the reader's. An IDE offers several called Node or Entry. */
final class Imports {
    private static final Pattern BASE_MODULE = Pattern.compile("(?m)^\\h*import\\s+module\\s+java\\.base\\b");

    private Imports() {}

    static List<Finding> compare(Source yours, GuidedWay book, int reached) {
        return book.pieces().stream().limit(reached + 1).filter(piece -> piece.file().equals(yours.name()))
            .reduce((older, newer) -> newer).map(last -> compareWith(last, yours, book)).orElse(List.of());
    }

    private static List<Finding> compareWith(Piece last, Source yours, GuidedWay book) {
        var used = namesIn(yours);
        var imports = last.after().imports();
        return namesIn(GuidedWay.sourceOf(last, last.after())).values().stream().filter(name -> used.containsKey(name.word()))
            .flatMap(name -> compare(name.word(), yours, imports, book.authorOf(name)).stream()).toList();
    }

    private static Optional<Finding> compare(String name, Source source, List<String> imports, Piece piece) {
        var ours = imports.stream().filter(line -> line.endsWith("." + name + ";")).findFirst();
        var yours = Pattern.compile("(?m)^\\h*import\\s+(\\S*\\." + name + ";)").matcher(source.text());
        var our = ours.map(line -> new Source(source.name(), line).at(0)).orElse(null);
        if (!yours.find()) {
            return ours.filter(line -> !source.text().contains(line.replace(name + ";", "*;")) && !isInModule(line, source))
                .map(line -> new Finding(piece, source.name(), "this import is missing", null, our));
        }
        var your = source.at(yours.start());
        var remark = ours.isEmpty() ? "the book uses a different " + name : "";
        var isRight = ours.map(line -> line.endsWith(" " + yours.group(1)))
            .orElse(yours.group(1).matches("(ownbroker|java\\.lang)\\.\\w+;"));
        return isRight ? Optional.empty() : Optional.of(new Finding(piece, your.place(), remark, your, our));
    }

    /** True if the reader's module import covers our import line. The small broker needs only one module of the JDK. */
    private static boolean isInModule(String line, Source source) {
        var inPackage = line.substring("import ".length(), line.lastIndexOf('.'));
        return Object.class.getModule().isExported(inPackage) && BASE_MODULE.matcher(source.text()).find();
    }

    /** Returns the first use of each name that is capitalized and not qualified. */
    private static Map<String, Token> namesIn(Source source) {
        var names = new LinkedHashMap<String, Token>();
        source.tokens().stream().filter(token -> token.word().matches("[A-Z]\\w*"))
            .filter(token -> !source.text().startsWith(".", token.offset() - 1))
            .forEach(token -> names.putIfAbsent(token.word(), token));
        return names;
    }
}
