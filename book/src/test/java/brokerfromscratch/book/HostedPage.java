package brokerfromscratch.book;

import brokerfromscratch.lab.marks.StandIns;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds what a code host can't show in a page, and gives each such block its {@linkplain StandIns stand-in}.
 *
 * <pre>
 *   an include in a listing, piece::, answer::, program::    the code
 *   a plantuml block                                         its picture, from book/pictures/generated
 *   recording::                                              one still, and the command that plays it
 *   challenge::                                              its goal, its folded solution, and that command
 *   timetable::                                              the table
 *   a guided way, a generated list                           a sentence that leads to the site
 *   an include of another page                               a link to that page
 * </pre>
 *
 * The same run labels the boxes, links the next page, and writes each picture's style into its file. A diagram is stale only
 * when its source has changed, so an author's fonts don't matter. A page without stand-ins builds all the same.
 */
record HostedPage(Sources sources, HostedListings listings, HostedMacros macros, HostedPictures pictures) {
    /** Every fenced block matches, so that an example of a macro inside one is left alone. */
    private static final Pattern BLOCK = Pattern.compile("(?ms)^(?:" + String.join("|",
        "(?<guided>\\[%collapsible(?:%open)?\\.guided]\n\\V+\n=====\n.*?^=====)",
        "(?<head>(?:(?:\\[|\\.[^. ])\\V+\n)*)(?<fence>-{4,}|\\.{4,})\n(?<body>.*?)^\\k<fence>",
        "(?!image|ifn?def|ifeval|endif)(?<macro>[a-z-]+)::(?<target>[^\\[\\s]+)\\[(?<options>\\V*)]",
        "\\[\\.(?<role>[a-z-]+)(?:#[\\w-]+)?](?:\n\\.(?<title>[^. ]\\V*))?") + ")\n");
    private static final Pattern DIAGRAM = Pattern.compile("\\[plantuml,target=([\\w-]+).*]\n");

    /**
     * Returns the text that the page's file should have.
     *
     * @param page relative to the repository
     */
    String updated(Path page, String text) throws IOException {
        var written = StandIns.removedFrom(text).stripTrailing() + "\n";
        var updated = new StringBuilder();
        var block = BLOCK.matcher(written);
        while (block.find()) {
            block.appendReplacement(updated, Matcher.quoteReplacement(withStandIn(block, page, text)));
        }
        return withPictureFolder(block.appendTail(updated).toString(), page) + wayOn(page);
    }

    private String withStandIn(Matcher block, Path page, String text) throws IOException {
        var original = block.group();
        if (block.group("guided") != null) {
            return StandIns.paired(original, HostedMacros.onTheSite("has a guided way here, for typing every line", page));
        }
        if (block.group("macro") != null) {
            var isKept = block.group("macro").equals("timetable") && !listings.readsEditableFiles();   // instructors adapt a day
            var kept = isKept ? StandIns.find(original, text) : Optional.<String>empty();
            return StandIns.paired(original, kept.isPresent() ? kept.get()
                : macros.standIn(block.group("macro"), block.group("target"), block.group("options"), page));
        }
        if (block.group("role") != null) {              // on the site, the style sheet labels a box
            var label = PaperPage.LABELS.get("[." + block.group("role") + "]");
            return label == null ? original : labelled(original, label, block.group("title"));
        }
        var diagram = DIAGRAM.matcher(block.group("head"));
        if (diagram.find()) {
            var file = pictures.diagram(diagram.group(1), block.group("body"));
            var image = "image::%s[\"%s\"]\n".formatted(file, Diagrams.descriptions(original).get(0));
            return StandIns.paired(original, diagram.replaceFirst("") + image);
        }
        return listings.standIn(block.group("head"), original, page, text).map(code -> StandIns.paired(original, code))
            .orElse(original);
    }

    /** A code host shows a box's title as plain text, so the title joins the bold label. It is null if the box has none. */
    private static String labelled(String head, String label, String title) {
        if (title == null) {
            return StandIns.addedLine("*" + label + "*") + head;
        }
        var role = head.lines().findFirst().orElseThrow();
        return role + "\n" + StandIns.paired("." + title + "\n", ".**%s: %s**\n".formatted(label, title));
    }

    private static String withPictureFolder(String text, Path page) {
        var line = StandIns.addedLine(":imagesdir: " + Sources.linkTo(Pictures.FOLDER, page));
        return text.contains("\nimage::") ? text.replaceFirst("(?m)^= .*\n", "$0" + line) : text;
    }

    /** Returns the site's box with the routes, and a link to the next page. A manual has neither. */
    private String wayOn(Path page) throws IOException {
        if (!sources.pages().contains(page)) {
            return "";
        }
        var routes = new Signposts(sources.root()).after(page);
        var next = sources.after(page).stream().map(each -> " · %s: xref:%s[%s]".formatted(
            each.label().equals("Next") ? "Next in the book's order" : each.label(), Sources.linkTo(each.page(), page),
            sources.titleOf(each.page()))).collect(Collectors.joining());
        return StandIns.added("\n'''%s\nxref:%s[All chapters]%s\n"
            .formatted(routes.isEmpty() ? "\n" : routes, Sources.linkTo(Sources.OUTLINE, page), next));
    }
}
