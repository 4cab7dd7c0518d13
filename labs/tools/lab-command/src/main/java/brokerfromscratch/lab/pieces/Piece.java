package brokerfromscratch.lab.pieces;

import java.util.List;

/**
 * One change at one place of one file, which the book prints as one listing.
 *
 * @param number  counts from 1 in each lab
 * @param name    unique within its lab
 * @param file    a name such as {@code Main.java}
 * @param start   the index of the first changed line in the file's {@link JavaFile#code()}
 * @param removed the lines that were there
 * @param runs    true if the program compiles after this piece, as it does at the end of each step
 * @param after   the file with this change
 * @param task    null unless the reader writes the method that this piece adds
 */
public record Piece(int lab, int step, int number, String name, String file, int start, List<String> removed,
                    List<String> added, boolean runs, JavaFile after, Task task) {
    public boolean isTask() {
        return task != null;
    }

    /** Returns a name that is unique in all labs, such as {@code 33-original}. */
    public String id() {
        return lab + "-" + name;
    }

    /** Returns the file's path below {@code src/main/java}. */
    public String path() {
        return JavaFile.PACKAGE + "/" + file;
    }

    /** Returns a negative number if this piece comes before that step, 0 if it is part of it, and otherwise a positive one. */
    public int compareToStep(int otherLab, int otherStep) {
        return lab != otherLab ? Integer.compare(lab, otherLab) : Integer.compare(step, otherStep);
    }

    /** Returns the change that replaces this task's stub with its body. */
    public Piece answer() {
        return new Piece(lab, step, number, name, file, task.bodyIn(after.code()), task.stub(), task.body(), runs, after, null);
    }

    /** Returns this piece with another body in one task of its file. That is its own task, or an earlier one. */
    Piece withBody(Task solved, List<String> body) {
        var at = solved.bodyIn(after.code());
        var changed = after.replace(at, at + solved.body().size(), body);
        var growth = body.size() - solved.body().size();
        var from = at < start ? start + growth : start;
        var isOwn = solved.equals(task);
        return new Piece(lab, step, number, name, file, from, removed,
            changed.code().subList(from, from + added.size() + (isOwn ? growth : 0)), runs, changed,
            isOwn ? task.withBody(body) : task);
    }

    /** Returns the file without this change. */
    public JavaFile before() {
        return after.replace(start, start + added.size(), removed);
    }

    public boolean isNewFile() {
        return before().code().isEmpty();
    }

    /** Returns all unchanged lines above the change. */
    public List<String> above() {
        return after.code().subList(0, start);
    }

    /** Returns all unchanged lines below the change. */
    public List<String> below() {
        return after.code().subList(start + added.size(), after.code().size());
    }

    public List<String> addedImports() {
        return without(after.imports(), before().imports());
    }

    public List<String> removedImports() {
        return without(before().imports(), after.imports());
    }

    private static List<String> without(List<String> lines, List<String> others) {
        return lines.stream().filter(line -> !others.contains(line)).toList();
    }
}
