package brokerfromscratch.book;

import brokerfromscratch.lab.pieces.Pieces;
import brokerfromscratch.playground.game.Challenge;
import brokerfromscratch.playground.game.Solution;
import brokerfromscratch.recording.Recording;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the stand-ins for our macros: a plain listing or table, or a sentence for what only the site can do. */
final class HostedMacros {
    private static final Path FIRST_KILL = Path.of("labs", "tools", "playground", "first-kill.svg");

    private final Sources sources;
    private final HostedPictures pictures;
    private final Pieces pieces;
    private final Map<String, Solution> solutions = new HashMap<>();

    HostedMacros(Sources sources, HostedPictures pictures) {
        this.sources = sources;
        this.pictures = pictures;
        this.pieces = Pieces.read(sources.root().resolve(SmallBrokerMacro.MODULE));
    }

    /** Returns the stand-in for the line {@code macro::target[attributes]}. */
    String standIn(String macro, String target, String attributes, Path page) throws IOException {
        var options = Stream.of(attributes.split(",")).map(option -> option.strip().split("=")).filter(pair -> pair.length == 2)
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        var lab = options.getOrDefault("lab", nameOf(page));
        return switch (macro) {
            case "piece" -> piece(Integer.parseInt(lab), target);
            case "answer" -> java(pieces.named(Integer.parseInt(lab), target).added());
            case "program" -> options.containsKey("method") ? methods(GivenMethods.of(target, options)) : file(target, page);
            case "recording" -> recording(target, options.get("rule"), page);
            case "challenge" -> challenges(target, page);
            case "recordings" -> onTheSite("lists and plays them", page);
            case "timetable" -> String.join("\n", Timetables.lines(sources.root(), target)) + "\n";
            case "typical-mistakes" -> onTheSite("lists these mistakes, lab by lab", page);
            case "include" -> otherPage(target, page);
            default -> throw new IllegalArgumentException(page + ": HostedMacros.java has no stand-in for " + macro + "::");
        };
    }

    static String onTheSite(String whatItDoes, Path page) {
        return "_The book's site %s: `./lab book%s`._\n".formatted(whatItDoes,
            page.endsWith("index.adoc") ? "" : " " + nameOf(page));
    }

    /** Returns a chapter's number, or the name of any other page. */
    private static String nameOf(Path page) {
        return page.getFileName().toString().replaceFirst("(?<=^\\d\\d)-.*|\\.adoc$", "");
    }

    private String piece(int lab, String name) {
        var listing = PieceListing.of(pieces, pieces.named(lab, name), false);
        var removed = listing.piece().removed();
        var replaced = String.join("", removed).isBlank() ? "" : "\n.It replaces these lines\n" + java(removed);
        return "[#piece-%s]\n.%s\n%s".formatted(name, listing.fileAndPlace(), java(listing.piece().added())) + replaced;
    }

    private String methods(GivenMethods methods) {
        return "." + methods.title() + "\n" + java(methods.linesIn(pieces));
    }

    /** A plain listing has no anchors, so those of its methods stand above it. */
    private String file(String type, Path page) throws IOException {
        var path = ProgramFiles.fileOf(type);
        var file = CodeFile.read(sources.root().resolve(path));
        var anchors = file.anchors().stream().map("[[%s]] "::formatted).collect(Collectors.joining());
        return "%slink:%s[`%s`], without its imports:\n\n%s"
            .formatted(anchors, Sources.linkTo(path, page), file.name(), java(file.code()));
    }

    private static String java(List<String> code) {
        return "[source,java]\n----\n" + String.join("\n", code).stripTrailing().stripIndent().strip() + "\n----\n";
    }

    private String recording(String name, String rule, Path page) {
        var recording = Recordings.recorded(name, rule);
        var text = new StringBuilder("[#recording-" + name + "]\n");
        var number = rule == null ? 1 : Integer.parseInt(rule);
        for (var run : recording.runs()) {
            text.append(run(recording, run, name + "-" + number++));
        }
        return text + onTheSite("plays this recording", page);
    }

    /** Shows a run's last still, and below it all its steps in words. */
    private String run(Recording recording, Recording.Run run, String fileName) {
        int step = recording.stills(run).stream().reduce(0, Math::max);
        var still = run.steps().get(step);
        var title = recording.title() + (run.rule().isEmpty() ? "" : ". " + run.rule());
        var steps = run.steps().stream().map(each -> ". " + each.sentence() + "\n").collect(Collectors.joining());
        return ".%s, step %d: %s\nimage::%s[\"%s\"]\n\n[%%collapsible]\n.All steps of this run\n====\n%s====\n\n".formatted(title,
            step + 1, still.sentence(), pictures.still(fileName, run.svg(step)), String.join(". ", still.scene().facts()), steps);
    }

    private String challenges(String names, Path page) {
        var challenges = ChallengeBlocks.named(names);
        var shown = switch (names) {
            case "first-kill" -> "image::%s[\"The leader is killed, and another broker takes over\"]\n"
                .formatted(Sources.slashes(Pictures.FOLDER.relativize(FIRST_KILL)));
            case "all" -> challenges.stream().filter(Challenge::hasGoal).map(each -> withLink(each, page))
                .collect(Collectors.joining());
            default -> challenges.stream().map(this::withFoldedSolution).collect(Collectors.joining("\n"));
        };
        var them = challenges.size() == 1 ? "this challenge" : "these challenges";
        return shown + "\n" + onTheSite("lets you play " + them, page);
    }

    private static String withLink(Challenge challenge, Path page) {
        var chapter = Sources.linkTo(Path.of("book", "chapters", challenge.chapter() + ".adoc"), page);
        return ". *%s.* %s (xref:%s[chapter %.2s])\n"
            .formatted(challenge.title(), challenge.goal(), chapter, challenge.chapter());
    }

    private String withFoldedSolution(Challenge challenge) {
        var solution = solutions.computeIfAbsent(challenge.name(), name -> Solution.of(challenge));
        var steps = solution.recording().runs().get(0).steps().stream().skip(1).map(step -> ". " + step.sentence());
        return "*Challenge: %s* %s\n\n[%%collapsible]\n.A solution\n====\n*The moves:* %s.\n\n%s\n\n%s\n====\n".formatted(
            challenge.goal(), challenge.opening(), solution.moves(), steps.collect(Collectors.joining("\n")), solution.lesson());
    }

    /** Prose exists only once, so a passage from another page becomes a link. */
    private String otherPage(String target, Path page) {
        var other = target.startsWith("{root}/") ? Path.of(target.substring("{root}/".length()))
            : page.resolveSibling(target).normalize();
        return "* See xref:%s[%s].\n".formatted(Sources.linkTo(other, page), sources.titleOf(other));
    }
}
