package brokerfromscratch.lab.course;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.ZooKeeperJar;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A lab of the course. It may be only planned.
 *
 * @param lab         two digits
 * @param packageName of the classes that the learner writes
 * @param learn       one line for the list of labs
 */
public record CourseLab(Repository repository, String lab, String name, String packageName, String learn) {
    /** The program that shows the failures of a chapter without a lab. */
    public static final String OF_CHAPTER = "ItBreaks";

    /** The folder that labs 31 to 38 share, because the learner has one project for all of them. */
    private static final String OWN_BROKER = "31-38-own-broker";

    /** True for labs 31 to 38, in which the learner writes a whole program that is judged from outside. */
    public boolean isOwnBroker() {
        return packageName.equals(LabFile.OWN_BROKER);
    }

    private String project() {
        return isOwnBroker() ? OWN_BROKER : folder();
    }

    /** {@code 02-segments}. */
    public String folder() {
        return lab + "-" + name;
    }

    /** {@code labs/02-segments}: the learner's folder. */
    public Path home() {
        return repository.root().resolve("labs").resolve(project());
    }

    /** {@code solutions/02-segments}: the folder of the finished layer. */
    public Path solution() {
        return repository.root().resolve("solutions").resolve(project());
    }

    /** {@code solutions/02-segments/answers}: wrong answers that the checks must catch, and other correct ones. */
    public Path answers() {
        return solution().resolve(isOwnBroker() ? "answers/" + folder() : "answers");
    }

    /** The learner's classes. */
    public Path sources() {
        return home().resolve("src/main/java").resolve(packageName.replace('.', '/'));
    }

    /** {@code labs/02-segments/src/test/java}: checks, and programs such as the opening failure. */
    public Path programs() {
        return home().resolve("src/test/java");
    }

    /** Returns the package of the lab's checks, with slashes. */
    public String packageOfChecks() {
        return isOwnBroker() ? packageName + "/checks/lab" + lab : packageName.replace('.', '/');
    }

    /** The source of a program in the lab's package. It need not exist. */
    public Path program(String name) {
        return programs().resolve(packageName.replace('.', '/')).resolve(name + ".java");
    }

    /** {@code .lab/aside/02-segments}: saved files of the learner, with a folder for each time. */
    public Path aside() {
        return repository.learner().resolve("aside").resolve(project());
    }

    /** The learner's files of an earlier edition. */
    public Path aside(int edition) {
        return aside().resolve("edition-" + edition);
    }

    /** The same, if several clones had different files: the last one that was saved comes first. */
    public List<Path> allAside(int edition) {
        var folders = new ArrayList<>(List.of(aside(edition)));
        for (int more = 2; Files.exists(aside().resolve("edition-" + edition + "-" + more)); more++) {
            folders.add(0, aside().resolve("edition-" + edition + "-" + more));
        }
        return folders;
    }

    public boolean exists() {
        return Files.isRegularFile(yaml());
    }

    /** True for a chapter that is complete without a lab, such as 19. */
    public boolean isChapterOnly() {
        return !exists() && Files.exists(program(OF_CHAPTER));
    }

    /** Fails for a chapter that is complete without a lab, and says what it has instead. */
    public void rejectChapterOnly() {
        if (isChapterOnly()) {
            throw new LabException("chapter %1$s has no code to write. Read it: %2$s book %1$s. Run its failures: %2$s break %1$s"
                .formatted(lab, OperatingSystem.labCommand()));
        }
    }

    /** Fails for labs 31 to 38, in which this command has nothing to do. */
    public CourseLab rejectOwnBroker(String command) {
        if (isOwnBroker()) {
            throw new LabException("`lab %s` needs a layer of our broker, but in lab %s you write a program of your own. See %s"
                .formatted(command, lab, repository.show(home().resolve("README.md"))));
        }
        return this;
    }

    /** True if the finished layer exists. Some layers have no lab yet. */
    public boolean hasLayer() {
        return !isOwnBroker() && Files.isDirectory(solution().resolve("src/main/java"));
    }

    /** Reads the lab's {@code lab.yaml}. */
    public LabFile file() {
        rejectChapterOnly();
        if (!exists()) {
            var isBegun = Files.isDirectory(home()) && !Files.isDirectory(programs());
            throw new LabException("lab %s is planned%s. Labs that exist: %s".formatted(folder(), isBegun
                ? ": its folder has no lab.yaml yet" : hasLayer() ? "; until it exists, the broker uses its finished layer" : "",
                Course.of(repository).existing()));
        }
        return LabFile.read(yaml());
    }

    /** Downloads what only the checks and programs of this lab need, unless it is there. */
    public void requireDownloads() {
        if (name.equals("zookeeper")) {
            ZooKeeperJar.require(repository);
        }
    }

    private Path yaml() {
        return home().resolve(isOwnBroker() ? "steps/" + folder() + ".yaml" : "lab.yaml");
    }
}
