package brokerfromscratch.book;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates the navigation of each page: the course in the sidebar, with the page's sections below its own entry, and links to the
 * next and previous page.
 */
final class Navigation {
    private final Sources sources;
    private final List<Page> inOrder;
    private final Page manuals;
    private final Map<Path, Page> pages = new LinkedHashMap<>();

    /** @param manuals their page of contents */
    Navigation(Sources sources, List<Page> inOrder, Page manuals) {
        this.manuals = manuals;
        this.sources = sources;
        this.inOrder = inOrder;
        inOrder.forEach(page -> pages.put(page.source(), page));
    }

    String course(Page here) {
        var html = new StringBuilder(startHere(here));
        var front = inOrder.stream().filter(this::isAtTheFront).toList();
        html.append(list(Stream.concat(front.stream(), Stream.of(manuals)).toList(), here));
        var ending = sources.ending().stream().map(pages::get).toList();
        for (var part : sources.course().parts()) {
            html.append(part(part, here)).append(part.leadsToTheEnding() ? titled(Sources.ENDING, ending, here) : "");
        }
        var appendices = inOrder.stream().filter(page -> isAfterTheParts(page) && !ending.contains(page)).toList();
        return html + titled("At the back", appendices, here);
    }

    /** The small broker's part comes late in the list, so the pages at the front link it at the top. */
    private String startHere(Page here) {
        return sources.course().parts().stream().filter(part -> part.buildsTheSmallBroker() && isAtTheFront(here))
            .map(part -> pages.get(part.opening())).filter(Objects::nonNull)
            .map(page -> link(page, "Start here: the small broker, task by task", here))
            .map("<ul>\n<li class=\"start\">%s</li>\n</ul>\n"::formatted)
            .collect(Collectors.joining());
    }

    private String titled(String title, List<Page> some, Page here) {
        return some.isEmpty() ? "" : "<h2>" + title + "</h2>\n" + list(some, here);
    }

    private boolean isAtTheFront(Page page) {
        return !belongsToAPart(page) && !isAfterTheParts(page);
    }

    private boolean belongsToAPart(Page page) {
        return sources.course().parts().stream().flatMap(Sources::pagesOf).anyMatch(page.source()::equals);
    }

    private boolean isAfterTheParts(Page page) {
        return inOrder.indexOf(page) > inOrder.indexOf(pages.get(Path.of("book", "outline.adoc"))) && !belongsToAPart(page);
    }

    private String list(List<Page> some, Page here) {
        return some.stream().map(page -> "<li>" + link(page, page.title(), here) + sections(page, here) + "</li>\n")
            .collect(Collectors.joining("", "<ul>\n", "</ul>\n"));
    }

    /** Only the current part is open, which keeps the sidebar short. The pages at the front show all parts. */
    private String part(Course.Part part, Page here) {
        var open = Sources.pagesOf(part).anyMatch(here.source()::equals) || isAtTheFront(here);
        return "<details%s><summary>%s</summary>\n<ol>\n%s%s%s</ol></details>\n".formatted(open ? " open" : "",
            Html.escaped(part.title()), unnumbered(part.opening(), "Where we are", here),
            part.chapters().stream().map(chapter -> chapter(chapter, here)).collect(Collectors.joining()),
            (part.buildsTheSmallBroker() ? unnumbered(Sources.ON_KUBERNETES, "On Kubernetes", here) : "")
                + unnumbered(part.questions(), "Questions", here)
                + (part.buildsTheSmallBroker() ? unnumbered(ProgramFiles.PAGE, "The finished program", here) : ""));
    }

    private String unnumbered(Path source, String text, Page here) {
        var page = pages.get(source);
        return page == null ? "" : "<li class=\"of-part\"><span class=\"number\"></span>%s%s</li>\n"
            .formatted(link(page, text, here), sections(page, here));
    }

    private String chapter(Course.Chapter chapter, Page here) {
        var written = Sources.chapterAndLab(chapter).map(pages::get).toList();
        var page = written.get(0);
        var lab = written.get(1);
        var minutes = sources.minutesOfLab(chapter).map("<span class=\"lab\">lab, %s min</span>"::formatted).orElse("");
        var entry = page == null ? outline(chapter, here) : link(page, page.title().replaceFirst("^\\d\\d ", ""), here);
        return "<li><span class=\"number\">%s</span>%s%s%s</li>\n".formatted(chapter.number(), entry,
            lab == null ? minutes : link(lab, "lab", here), sections(page, here) + sections(lab, here));
    }

    /** Adds links to the written chapters in the outline. */
    String outlineWithLinks(Page outline) {
        var html = outline.html();
        for (var chapter : sources.course().chapters()) {
            var name = chapter.number() + " " + chapter.name();
            var anchor = "<a id=\"" + chapter.anchor() + "\"></a>";
            var page = Sources.chapterAndLab(chapter).map(pages::get).filter(Objects::nonNull).findFirst();
            html = page.isPresent() ? html.replace(anchor + name, anchor + link(page.get(), name, outline))
                : html.replace("<dt class=\"hdlist1\">" + anchor, "<dt class=\"hdlist1 unwritten\">" + anchor);
        }
        return html;
    }

    private static String outline(Course.Chapter chapter, Page here) {
        return "<a class=\"unwritten\" href=\"%soutline.html#%s\" title=\"%s\">%s</a>".formatted(here.toRoot(),
            chapter.anchor(), Html.escaped(chapter.sentence()), chapter.name().replace('-', ' '));
    }

    static String link(Page to, String text, Page here) {
        var current = to.source().equals(here.source()) ? " aria-current=\"page\"" : "";
        return "<a href=\"%s\"%s>%s</a>".formatted(here.toRoot() + to.target(), current, Html.escaped(text));
    }

    String wayOn(Page here) {
        var at = inOrder.indexOf(here);
        var links = new ArrayList<String>();
        if (at > 0) {
            links.add(step("prev", "Before", inOrder.get(at - 1), here));
        }
        if (at + 1 < inOrder.size()) {
            links.add(step("next", "Next", inOrder.get(at + 1), here));
        }
        return String.join("\n", links);
    }

    private String step(String relation, String word, Page to, Page here) {
        return "<a rel=\"%s\" class=\"%1$s\" href=\"%s\"><span>%s</span>%s</a>"
            .formatted(relation, here.toRoot() + to.target(), word, Html.escaped(to.title()));
    }

    /** Returns the list of sections and tasks if {@code page}, which may be null, is the current one. */
    static String sections(Page page, Page here) {
        if (page == null || !page.source().equals(here.source())) {
            return "";
        }
        var sections = Stream.concat(here.sections().stream().filter(section -> section.level() == 2), here.tasks().stream())
            .sorted(Comparator.comparing(Page.Section::start)).toList();
        return sections.size() < 2 ? "" : sections.stream()
            .map(section -> "<li%s><a href=\"#%s\">%s</a></li>\n"
                .formatted(section.level() == 2 ? "" : " class=\"task\"", section.id(), withoutLinks(section.titleHtml())))
            .collect(Collectors.joining("", "\n<ul class=\"sections\" aria-label=\"On this page\">\n", "</ul>"));
    }

    private static String withoutLinks(String html) {
        return html.replaceAll("</?a\\b[^>]*>", "");
    }
}
