package brokerfromscratch.lab.pieces;

import brokerfromscratch.lab.pieces.ParsedFile.Member;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds a reader's answers to the tasks and moves them into one of our programs, together with what they use. */
public final class ReaderAnswers {
    private final Pieces pieces;
    private final Map<String, String> project;
    private final Map<String, ParsedFile> parsed = new HashMap<>();         // by text

    /** @param project the reader's files, by their path below {@code src/main/java} */
    public ReaderAnswers(Pieces pieces, Map<String, String> project) {
        this.pieces = pieces;
        this.project = project;
    }

    /** Returns the line of a syntax error in the task's file. After one, an answer can be overlooked. */
    public Optional<Integer> syntaxErrorNear(Piece task) {
        return Optional.of(theirs(task).errorLine()).filter(line -> line > 0);
    }

    /** Returns true if the project has this task's method, and it isn't the stub, a copy of ours, or what the task replaces. */
    public boolean has(Piece task) {
        var ours = methodOf(task);
        var replaced = parse(task.before().text()).counterpartOf(ours).map(Member::code).orElse("");
        return theirs(task).counterpartOf(ours)
            .filter(answer -> !task.task().isOpenIn(answer.code()) && !answer.text().equals(ours.text()))
            .filter(answer -> !answer.code().equals(replaced)).isPresent();
    }

    /** Returns our program with the reader's answers to some tasks and stubs for others. A stub keeps our answer's imports. */
    public Map<String, String> movedInto(Map<String, String> program, List<Piece> answered, List<Piece> open) {
        var changed = new TreeMap<>(program);
        for (var task : open) {
            var ours = methodOf(task).text();
            var stub = ours.replace(String.join("\n", task.task().body()), String.join("\n", task.task().stub()));
            changed.compute(pathOf(task), (path, text) -> text.replace(ours, stub));
        }
        for (var task : answered) {
            var text = changed.get(pathOf(task));
            var moved = withHelpers(theirs(task).counterpartOf(methodOf(task)).orElseThrow(), theirs(task), parse(text));
            text = text.replace(methodOf(task).text(), moved.stream().map(Member::text).collect(Collectors.joining("\n\n    ")));
            changed.put(pathOf(task), withImports(text, theirs(task).imports().stream()
                .filter(line -> line.endsWith("*;") || anyMentions(moved, line.replaceAll(".*\\.|;", ""))).toList()));
            changed.putAll(ownFilesIfUsedBy(moved));
        }
        return changed;
    }

    /** Adds the members of their file that the answer uses and that ours lacks. Their order stays, because fields need that. */
    private static List<Member> withHelpers(Member answer, ParsedFile theirs, ParsedFile ours) {
        var needed = new ArrayList<>(List.of(answer));
        for (int index = 0; index < needed.size(); index++) {
            for (var member : theirs.members()) {
                if (!needed.contains(member) && ours.counterpartOf(member).isEmpty()
                        && needed.get(index).mentions(member.name())) {
                    needed.add(member);
                }
            }
        }
        return theirs.members().stream().filter(needed::contains).toList();
    }

    /** Returns all the files that the reader has added or none of them, because they may use each other. */
    private Map<String, String> ownFilesIfUsedBy(List<Member> members) {
        var own = new TreeMap<>(project);
        pieces.all().forEach(piece -> own.remove(pathOf(piece)));
        return own.keySet().stream().anyMatch(path -> anyMentions(members, path.replaceAll(".*/|\\.java", ""))) ? own : Map.of();
    }

    private static boolean anyMentions(List<Member> members, String word) {
        return members.stream().anyMatch(member -> member.mentions(word));
    }

    private String withImports(String text, List<String> more) {
        var imports = new TreeSet<>(parse(text).imports());
        if (!imports.addAll(more)) {
            return text;
        }
        var code = text.replaceFirst("((package .*|import .*)?\n)+", "");
        return "package " + JavaFile.PACKAGE + ";\n\n" + String.join("\n", imports) + "\n\n" + code;
    }

    private Member methodOf(Piece task) {
        return parse("class Ours {\n" + String.join("\n", task.added()) + "\n}").members().get(0);
    }

    private ParsedFile theirs(Piece task) {
        return parse(project.getOrDefault(pathOf(task), ""));
    }

    private ParsedFile parse(String text) {
        return parsed.computeIfAbsent(text, ParsedFile::of);
    }

    private static String pathOf(Piece piece) {
        return JavaFile.PACKAGE + "/" + piece.file();
    }
}
