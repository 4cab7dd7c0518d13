package brokerfromscratch.book;

import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.Pieces;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.asciidoctor.ast.StructuralNode;

/**
 * The macros {@code piece::accept[]}, for one change to the small broker, and {@code answer::original[]}, for our answer to a
 * task. Outside of their chapter, they need {@code [lab=31]}. A slide can add {@code mistake=NAME} for a wrong answer.
 */
final class PieceBlocks extends SmallBrokerMacro {
    /** A longer list of imports is folded. */
    private static final int MOST_OPEN_IMPORTS = 6;
    private static final String GREY = "<span style=\"color: #6b7279\">%s</span>";

    private final Path root;
    private final CodeLines java;
    private Pieces pieces;

    PieceBlocks(String macro, Path root, CodeLines java, BiConsumer<String, String> report) {
        super(macro, report);
        this.root = root;
        this.java = java;
    }

    @Override
    StructuralNode print(StructuralNode parent, String name, Map<String, Object> attributes) throws IOException {
        var document = parent.getDocument();
        var listing = find(attributes.getOrDefault("lab", document.getAttribute("docname", "")).toString(), name);
        var id = document.getAttribute("idprefix") + getName() + "-" + name;
        return switch (document.getAttribute("backend").toString()) {
            case "html5" -> createBlock(parent, "pass", forThePage(listing, id));
            case "revealjs" -> createBlock(parent, "pass", getName().equals("piece") ? forASlide(listing)
                : answerForASlide(pieces.named(listing.piece().lab(), name), attributes.get("mistake")));
            default -> onPaper(parent, listing, id);
        };
    }

    private PieceListing find(String labOrChapter, String name) {
        if (!labOrChapter.matches("\\d\\d(-.*)?")) {
            throw new IllegalArgumentException("outside of its chapter, a piece needs its lab, as in piece::accept[lab=31]");
        }
        if (pieces == null) {
            pieces = Pieces.read(root.resolve(MODULE));
        }
        var piece = pieces.named(Integer.parseInt(labOrChapter.substring(0, 2)), name);
        return PieceListing.of(pieces, piece, getName().equals("answer"));
    }

    private String forThePage(PieceListing listing, String id) {
        var isOpen = listing.piece().addedImports().size() <= MOST_OPEN_IMPORTS;
        return "<figure id=\"" + id + "\" class=\"listingblock piece\">\n" + caption(listing)
            + CodeLines.header(listing.headerLabel(), listing.header(), isOpen) + change(listing)
            + (listing.remark().isEmpty() ? "" : "<p class=\"remark\">" + withCode(listing.remark()) + "</p>\n") + "</figure>";
    }

    /** A slide has no room for imports. */
    private String forASlide(PieceListing listing) {
        return "<figure class=\"listingblock piece\">\n" + caption(listing) + change(listing) + "</figure>";
    }

    private String answerForASlide(Piece task, Object mistake) throws IOException {
        var listings = new AnswerListings(task, java);
        if (mistake == null) {
            return listings.ours();
        }
        var lab = Sources.of(root).course().chapters().stream().filter(each -> each.folder().startsWith(task.lab() + "-"))
            .findFirst().orElseThrow();
        return WrongAnswer.allOf(root, lab.folder()).stream()
            .filter(each -> each.name().equals(mistake) && each.text("task").equals(task.name())).findFirst().map(listings::wrong)
            .orElseThrow(() -> new IllegalArgumentException(task.name() + " has no wrong answer " + mistake + ".yaml"));
    }

    private static String caption(PieceListing listing) {
        return "<figcaption class=\"title\"><span class=\"piece-number\">" + listing.number() + "</span>"
            + withCode(listing.fileAndPlace()) + "</figcaption>\n";
    }

    private String change(PieceListing listing) {
        return CodeLines.listing(partsOf(listing).stream().map(part -> switch (part.sign()) {
            case KEPT -> CodeLines.joined(part.lines());
            case REMOVED -> "<del>" + CodeLines.joined(part.lines()) + "</del>";
            case ADDED -> "<ins>" + CodeLines.joined(part.lines()) + "</ins>";
        }).collect(Collectors.joining()));
    }

    private List<PieceListing.Part> partsOf(PieceListing listing) {
        return listing.parts(java.coloured(listing.piece().added()));
    }

    private static String withCode(String text) {
        return text.replaceAll("`(.*?)`", "<code>$1</code>");
    }

    /** The PDF and the EPUB both understand these few tags in a listing. */
    private StructuralNode onPaper(StructuralNode parent, PieceListing listing, String id) {
        var lines = new ArrayList<String>();
        listing.header().forEach(line -> lines.add("+ " + line));
        if (!lines.isEmpty()) {
            lines.add(listing.piece().isNewFile() ? "+" : "  " + GREY.formatted("..."));
        }
        partsOf(listing).forEach(part -> part.lines().forEach(line -> lines.add(switch (part.sign()) {
            case KEPT -> "  " + around(line, GREY);
            case REMOVED -> "- " + around(line, GREY.formatted("<del>%s</del>"));
            case ADDED -> "+ " + inBlack(line);
        })));
        var block = createBlock(parent, "listing", lines);
        block.setAttribute("subs", "none", true);
        block.setId(id);
        block.setTitle(listing.heading());
        block.setAttribute("autofit-option", "", true);
        return block;
    }

    /** Leaves the indentation outside of the tags. */
    private static String around(String line, String tags) {
        return line.replaceFirst("\\S.*", tags.formatted("$0"));
    }

    /** As in the other listings on paper, keywords are bold and comments are italic. */
    private static String inBlack(String coloured) {
        return coloured.replaceAll("<span class=\"k\\w?\">([^<]+)</span>", "<strong>$1</strong>")
            .replaceAll("<span class=\"c\\w?\">([^<]+)</span>", "<em>$1</em>").replaceAll("</?span[^>]*>", "");
    }
}
