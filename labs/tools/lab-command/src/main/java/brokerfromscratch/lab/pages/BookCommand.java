package brokerfromscratch.lab.pages;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.ExerciseLab;
import brokerfromscratch.lab.pieces.Piece;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "book", description = {
    "Shows the book in your browser. With NN, it opens that lab's chapter.",
    "The book is rebuilt if a page has changed. It works offline and can be opened only on this machine.",
    "Add --all to build two PDFs as well, or --epub to build an e-book."})
public final class BookCommand extends ReadCommand implements Callable<Integer> {
    @Parameters(index = "0", arity = "0..1", paramLabel = "NN",
        description = "The chapter, for example 02, or a page, such as take-it-to-work.")
    private String typed;

    @Parameters(index = "1", arity = "0..1", paramLabel = "TASK",
        description = "Chapters 31 to 38: open our answer to this task, such as originalOf.")
    private String task;

    @Option(names = "--all",
        description = "Also build the PDFs and show where they are (about 20 minutes).")
    private boolean all;

    @Option(names = "--epub", description = "Also build the EPUB and show where it is.")
    private boolean epub;

    @Option(names = "--mine", description = "Run the playground's brokers with your code for the green steps.")
    private boolean mine;

    @Override
    public Integer call() throws Exception {
        var repository = Repository.ofThisCommand();
        var course = Course.of(repository);
        var page = typed == null ? "index.html" : course.find(typed).orElse(null) instanceof ExerciseLab exercise
            ? exercise.pageInBook() : page(typed, repository.root().resolve("book"));
        var anchor = task == null ? "" : anchorOf(task, page, course.ownBroker().pieces().tasks());
        if (all) {
            make(Publication.PAPER);
        }
        if (epub) {
            make(Publication.EPUB);
        }
        read(Publication.BOOK, page + anchor, mine);
        return 0;
    }

    /** Returns the end of the address that unfolds a task's answer. */
    static String anchorOf(String method, String page, List<Piece> tasks) {
        var here = tasks.stream().filter(each -> page.startsWith("chapters/" + each.lab() + "-")).toList();
        var names = here.stream().map(each -> each.task().method()).collect(Collectors.joining(", "));
        return here.stream().filter(each -> each.task().method().equalsIgnoreCase(method)).findFirst()
            .map(found -> "#answer-" + found.name()).orElseThrow(() -> new WrongUse("this page has no task '%s'. %s"
                .formatted(method, here.isEmpty() ? "Only chapters 31 to 38 have tasks" : "Its tasks: " + names)));
    }

    /** The name of a chapter wins over that of another page. */
    static String page(String typed, Path book) throws IOException {
        var chapters = namesIn(book.resolve("chapters"));
        var isOtherPage = typed.matches("[a-z-]+") && Files.exists(book.resolve(typed + ".adoc"))
            && chapters.stream().noneMatch(chapter -> chapter.endsWith("-" + typed));
        return (isOtherPage ? typed : "chapters/" + chosen(typed, chapters, "chapter")) + ".html";
    }
}
