package brokerfromscratch.lab.classroom.showing;

import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Removes the instructor's paths from a text for a feedback page, and keeps only the names of files. Other paths stay, such as
 * ZooKeeper's {@code /controller}.
 *
 * <p>The texts come from the grade book, so they may be cut off anywhere, and may have been written by another clone.
 */
final class PathFilter implements UnaryOperator<String> {
    /** A simulated run links to its page, which is deleted after grading. */
    private static final Pattern LINK = Pattern.compile(
        " ?(Open this page in a browser:|\\bpage:(?= file:))( file:\\S*| f?i?l?e?(?= \\.\\.\\.))?( \\.\\.\\.)?");
    private static final Pattern ADDRESS = Pattern.compile("(?:jar:)?file:(/\\S*[^\\s:;,\"')\\].])");
    private static final Pattern FILE_NAME = Pattern.compile("[/\\\\]([^/\\\\]+\\.[A-Za-z][^/\\\\]*)$");

    private static final String BEGINS = "(?<![\\p{L}\\p{N}_./\\\\])";
    private static final String ENDS = "(?![\\p{L}\\p{N}_-])";
    /** Any clone, recognized by one of its folders. Its own path may contain blanks. */
    private static final String CLONE = "(?:[A-Z]:\\\\|/(?! ))(?:(?! /|\\. )[^:;\"])*?[/\\\\](?:target|labs|solutions)" + ENDS;
    /** The folder in which the submissions run, as seen from the clone. */
    private static final String WORK = "target[/\\\\]lab[/\\\\]grade";
    private static final String BELOW = "((?:[^\\s:;,\"'()\\[\\]]*[^\\s:;,\"'()\\[\\].])?)";

    private final Pattern path;

    /** @param folders each one stands for all paths below it, unless it's the root of a disk */
    PathFilter(List<String> folders) {
        var longestFirst = folders.stream().filter(folder -> folder.matches(".*[/\\\\].+")).distinct()
            .sorted(Comparator.comparing(String::length).reversed()).toList();
        var cutOff = longestFirst.stream()
            .flatMap(folder -> IntStream.range(2, folder.length()).mapToObj(end -> folder.substring(0, end))).distinct().toList();
        var beginnings = String.join("|", CLONE, WORK, anyOf(cutOff) + "(?= ?\\.\\.\\.)", anyOf(longestFirst) + ENDS);
        path = Pattern.compile(BEGINS + "(?:" + beginnings + ")" + BELOW);
    }

    private static String anyOf(List<String> texts) {
        return texts.isEmpty() ? "(?!)" : texts.stream().map(Pattern::quote).collect(Collectors.joining("|", "(?:", ")"));
    }

    @Override
    public String apply(String text) {
        var withoutLinks = LINK.matcher(text).replaceAll("");
        var withoutAddresses = ADDRESS.matcher(withoutLinks).replaceAll(PathFilter::inItsPlace);
        return path.matcher(withoutAddresses).replaceAll(PathFilter::inItsPlace);
    }

    private static String inItsPlace(MatchResult path) {
        var name = FILE_NAME.matcher(path.group(1));
        return name.find() ? Matcher.quoteReplacement(name.group(1)) : "(a path)";
    }
}
