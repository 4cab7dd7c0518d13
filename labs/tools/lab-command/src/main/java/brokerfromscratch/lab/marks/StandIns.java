package brokerfromscratch.lab.marks;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The generated lines in the book's pages. A code host runs none of our macros and includes no file, so each of those is followed
 * by a <i>stand-in</i>, which Asciidoctor shows only outside of our build:
 *
 * <pre>
 *   ifdef::book-build[]
 *   piece::commit-entry[]          what the author wrote
 *   endif::book-build[]
 *   ifndef::book-build[]
 *   // generated
 *   ...                            its stand-in
 *   endif::book-build[]
 * </pre>
 *
 * Stand-ins contain our answers, so a program that reads a page without Asciidoctor removes them first. The book's build
 * compiles this class, too, so it uses only the JDK.
 */
public final class StandIns {
    /** Only our build sets this attribute, and only generated lines test it. */
    public static final String ATTRIBUTE = "book-build";

    private static final String ORIGINAL = "ifdef::" + ATTRIBUTE + "[]\n";
    private static final String STAND_IN = "ifndef::" + ATTRIBUTE + "[]\n// generated\n";
    private static final String END = "endif::" + ATTRIBUTE + "[]\n";
    private static final Pattern REGION = Pattern.compile("(?ms)^ifndef::%1$s\\[]\\h*$.*?(?=^endif::%1$s)".formatted(ATTRIBUTE));
    private static final Pattern DIRECTIVE = Pattern.compile("(?m)^(ifn?def|endif)::" + ATTRIBUTE + "\\[.*\\n?");

    private StandIns() {}

    /** Returns the page as its author wrote it, with Unix line ends. */
    public static String removedFrom(String page) {
        return DIRECTIVE.matcher(REGION.matcher(page.replace("\r\n", "\n")).replaceAll("")).replaceAll("");
    }

    /** Returns a block together with its stand-in. Both texts end with a line break. */
    public static String paired(String original, String standIn) {
        return ORIGINAL + original + END + added(standIn);
    }

    /** Returns lines that stand in for something that our build adds to the page. The text ends with a line break. */
    public static String added(String lines) {
        return STAND_IN + lines + END;
    }

    /** The short form of {@link #added}, for one line without a line break. */
    public static String addedLine(String line) {
        return "ifndef::" + ATTRIBUTE + "[" + line + "]\n";
    }

    /** Returns the stand-in that a page already has for this block. */
    public static Optional<String> find(String original, String page) {
        return Pattern.compile(Pattern.quote(ORIGINAL + original + END + STAND_IN) + "(?s)(.*?)" + Pattern.quote(END))
            .matcher(page).results().map(found -> found.group(1)).findFirst();
    }
}
