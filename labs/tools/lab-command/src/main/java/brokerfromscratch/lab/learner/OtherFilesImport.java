package brokerfromscratch.lab.learner;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Paragraph;
import brokerfromscratch.lab.course.ReaderFiles;
import brokerfromscratch.lab.course.StarterFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Imports the {@link ReaderFiles} of one lab's folder. It names each file that it copies, saves aside or leaves. */
final class OtherFilesImport {
    private static final Pattern PARENT = Pattern.compile("(?s)<parent>.*?</parent>");
    private static final String POM = "pom.xml";

    private final CourseLab lab;
    private final ReaderFiles old;
    private final ReaderFiles here;
    private final LearnerContext context;
    private final List<String> added = new ArrayList<>();
    private final List<String> replacing = new ArrayList<>();
    private final List<String> aside = new ArrayList<>();
    private final List<String> left = new ArrayList<>();

    OtherFilesImport(CourseLab lab, Path oldHome, LearnerContext context) {
        this.lab = lab;
        this.old = new ReaderFiles(oldHome);
        this.here = new ReaderFiles(lab.home());
        this.context = context;
    }

    /**
     * Returns true if there was anything to import.
     *
     * @param withSources false if the older sources were only saved. The files that belong to them are then only saved, too
     */
    boolean run(boolean withSources) throws IOException {
        for (var name : old.changed()) {
            if (!old.isPlain(name)) {
                left.add(name);
            } else if (!isHere(name)) {
                destination(name, withSources).add(name);
            }
        }
        var folder = lab.aside().resolve("imported-files");
        var isSaved = aside.stream().map(folder::resolve).allMatch(Files::exists)
            && !StarterFiles.differs(old.home(), aside, folder);
        copy(added);
        say("copied", added);
        copy(replacing);
        say("your version replaces the course's", replacing);
        if (!aside.isEmpty()) {
            var saved = StarterFiles.save(old.home(), aside, folder);
            say("saved in " + context.repository().show(saved) + ", so that the files here stay as they are", aside);
        }
        say("links and Git repositories are not copied", left);
        return !(added.isEmpty() && replacing.isEmpty() && isSaved);
    }

    private boolean isHere(String name) throws IOException {
        var file = here.home().resolve(name);
        return here.isPlain(name) && (name.equals(POM) ? Arrays.equals(pom(), Files.readAllBytes(file))
            : Files.mismatch(old.home().resolve(name), file) < 0);
    }

    private List<String> destination(String name, boolean withSources) {
        var file = here.home().resolve(name);
        var isBelowFile = Stream.iterate(file.getParent(), path -> path != null, Path::getParent).anyMatch(Files::isRegularFile);
        if (!withSources || old.isCourseMaterial(name) || isBelowFile) {
            return aside;
        }
        return !Files.exists(file, LinkOption.NOFOLLOW_LINKS) ? added : here.isUnchanged(name) ? replacing : aside;
    }

    private void copy(List<String> names) throws IOException {
        for (var name : names) {
            if (name.equals(POM)) {
                Files.write(here.home().resolve(POM), pom());
            } else {
                StarterFiles.copy(old.home(), List.of(name), here.home());
            }
        }
    }

    /** Returns the older pom with the parent of this clone, because Maven would not find the older version. */
    private byte[] pom() throws IOException {
        var text = Files.readString(old.home().resolve(POM), ISO_8859_1);
        var parent = PARENT.matcher(here.isPlain(POM) ? Files.readString(here.home().resolve(POM), ISO_8859_1) : "");
        return (parent.find() ? PARENT.matcher(text).replaceFirst(Matcher.quoteReplacement(parent.group())) : text)
            .getBytes(ISO_8859_1);
    }

    private void say(String what, List<String> names) {
        if (!names.isEmpty()) {
            context.terminal().say("%s: %s:%n%s", lab.home().getFileName(), what,
                Paragraph.asWritten("  ", String.join("\n", names)));
        }
    }
}
