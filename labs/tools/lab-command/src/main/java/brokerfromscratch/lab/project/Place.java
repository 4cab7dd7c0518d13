package brokerfromscratch.lab.project;

import brokerfromscratch.lab.pieces.Token;

/**
 * A line of a reader's project.
 *
 * @param path below {@code src/main/java}
 * @param line 0 for the whole file
 * @param text the line without its indentation
 */
public record Place(String path, int line, String text) {
    static Place of(String path, Part part) {
        return of(path, part.source(), part.firstCode());
    }

    static Place of(String path, String source, Token token) {
        return of(path, source, 1 + (int) source.chars().limit(token.start()).filter(c -> c == '\n').count());
    }

    static Place of(String path, String source, int line) {
        return new Place(path, line, source.lines().skip(Math.max(0, line - 1)).findFirst().orElse("").strip());
    }

    /** Returns a text such as {@code Election.java:42}. */
    public String fileAndLine() {
        return path.substring(path.lastIndexOf('/') + 1) + (line == 0 ? "" : ":" + line);
    }
}
