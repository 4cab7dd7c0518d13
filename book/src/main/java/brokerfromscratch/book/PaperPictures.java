package brokerfromscratch.book;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Adapts pictures for the PDF and the EPUB. In the site, their colours and fonts are variables of the page's style sheet.
 * The other formats cannot use these variables, so each picture gets a style sheet with fixed values.
 *
 * @param values of the variables
 * @param rules  without variables
 */
record PaperPictures(Map<String, String> values, String rules) {
    private static final Pattern VARIABLE = Pattern.compile("(--pic-[a-z-]+): var\\(--[a-z-]+, ([^)]+)\\);");
    private static final Pattern USE = Pattern.compile("var\\((--pic-[a-z-]+)\\)");
    private static final Pattern STYLE = Pattern.compile("(?s)(?<=<style>).*?(?=</style>)");
    private static final Pattern RULE = Pattern.compile("([^{}]+)\\{[^{}]*}");
    private static final Pattern CLASS = Pattern.compile("\\.([\\w-]+)");
    private static final Pattern CLASSES = Pattern.compile("class=['\"]([^'\"]*)");

    static PaperPictures of(Path css, String textFont, String codeFont) throws IOException {
        var text = Files.readString(css);
        var values = new LinkedHashMap<String, String>();
        VARIABLE.matcher(text).results().forEach(found -> values.put(found.group(1), found.group(2)));
        values.putAll(Map.of("--pic-text", textFont, "--pic-code", codeFont));
        var rules = text.replaceAll("(?s):root \\{.*?\n}", "").replaceAll("(?m)^@media.*$", "").replaceAll("(?s)/\\*.*?\\*/", "")
            .replace("font: 14px ", "font-size: 14px; font-family: ").replace("font-weight: 650", "font-weight: bold");
        return new PaperPictures(values, withValues(rules, values));
    }

    /** Replaces the variables in a picture or a style sheet. */
    String withValues(String text) {
        return withValues(text, values);
    }

    private static String withValues(String text, Map<String, String> values) {
        return USE.matcher(text).replaceAll(found -> Matcher.quoteReplacement(values.get(found.group(1))));
    }

    /** Changes all pictures in the folder, including those of PlantUML. */
    void prepare(Path folder) {
        try (var files = Files.list(folder)) {
            for (var file : files.filter(name -> name.toString().endsWith(".svg")).toList()) {
                Files.writeString(file, withoutUnusedRules(forPaper(Files.readString(file))));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String forPaper(String svg) {
        return svg.contains("data-diagram-type") ? diagram(svg) : withValues(svg, values)
            .replaceFirst("(<svg\\b[^>]*>)", "$1\n<style>" + Matcher.quoteReplacement(rules) + "</style>")
            .replaceFirst("viewBox=\"0 0 420 (\\d+)\"", "width=\"420px\" height=\"$1px\" $0")     // or it fills the page
            .replace('–', '-');                                        // a range of numbers; the font of code lacks the dash
    }

    /** Leaves out the rules for classes that a picture lacks. The PDF's converter searches the whole picture for each rule. */
    static String withoutUnusedRules(String svg) {
        return STYLE.matcher(svg).replaceAll(style -> Matcher.quoteReplacement(usedBy(svg, style.group())));
    }

    static String usedBy(String svg, String rules) {
        var present = CLASSES.matcher(svg).results().flatMap(found -> Stream.of(found.group(1).split(" +"))).collect(toSet());
        return RULE.matcher(rules).results()
            .filter(rule -> Stream.of(rule.group(1).split(","))
                .anyMatch(selector -> CLASS.matcher(selector).results().allMatch(name -> present.contains(name.group(1)))))
            .map(MatchResult::group).collect(joining());
    }

    private String diagram(String svg) {
        return withValues(Diagrams.withVariables(svg), values)
            .replaceAll("font-family=(['\"])sans-serif['\"]", "font-family=$1" + values.get("--pic-text") + "$1")
            .replaceAll("font-family=(['\"])monospace['\"]", "font-family=$1" + values.get("--pic-code") + "$1");
    }
}
