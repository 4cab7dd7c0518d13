package brokerfromscratch.lab.explore;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.CompiledSources;
import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.check.Layers;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.marks.OwnBrokerSource;
import brokerfromscratch.lab.project.TaskState;
import brokerfromscratch.lab.sites.ControlPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The small broker that {@code lab run NN} or {@code lab jshell NN} starts.
 *
 * @param isFinished true for our code as it is after the lab, false for the learner's project as it is now. If that has
 *                   tasks that they haven't begun, a copy with our answers to those runs
 */
record OwnBrokerChoice(Repository repository, OwnBrokerLab lab, boolean isFinished, int nodes) {
    private static final int FIRST_LAB_WITH_THREE = 36;
    private static final String DATA = "target/own-broker";

    OwnBrokerChoice {
        if (nodes != 1 && nodes != BrokerCluster.THREE) {
            throw new WrongUse("--brokers must be 1 or 3, but was " + nodes);
        }
        if (nodes > 1 && Integer.parseInt(lab.lab()) < FIRST_LAB_WITH_THREE) {
            throw new WrongUse("in lab %s, the broker is a single node. --brokers 3 works from lab %d on"
                .formatted(lab.lab(), FIRST_LAB_WITH_THREE));
        }
    }

    /** Compiles the program below a folder that no other command uses, and returns its class path. */
    String compile(Path work, Terminal terminal) throws IOException {
        if (isFinished) {
            return compile(lab.oursAfter().writeTo(work.resolve("sources")), work);
        }
        var project = lab.shared().read();
        var open = project.tasks().stream().filter(task -> project.state(task) == TaskState.OPEN && !project.hasWorkIn(task))
            .toList();
        if (open.isEmpty() || !project.syntaxErrors().isEmpty()) {
            return compile(lab.sourceRoot(), work);
        }
        try {
            var classPath = compile(Folders.fill(work.resolve("sources"), project.withOursOnSameLines(open)), work);
            terminal.say("Our answers stand in for your open tasks: %s.",
                open.stream().map(task -> task.task().method()).collect(Collectors.joining(", ")));
            return classPath;
        } catch (LabException _) {
            // An error must name the learner's own file. If they have only changed what our answers need, their stubs run.
            return compile(lab.sourceRoot(), work);
        }
    }

    private String compile(Path sources, Path work) {
        return ChildProcess.joined(Layers.compileOwnBroker(repository, sources, work.resolve("classes")));
    }

    /** Returns the learner's sources as they are now, or nothing if the program is ours. Call it before {@link #compile}. */
    Optional<CompiledSources> sources() {
        return isFinished ? Optional.empty() : Optional.of(CompiledSources.in(lab.sourceRoot()));
    }

    /** Returns a sentence on what the lab's broker can't do with its data yet. */
    Optional<String> limit() {
        return Optional.ofNullable(switch (lab.lab()) {
            case "31", "32" -> "Until lab 33, the broker keeps everything in memory, so it starts empty.";
            case "36" -> nodes == 1 ? null : "Until lab 37, three nodes only elect a leader: they don't copy or store topics.";
            case "37" -> nodes == 1 ? null : "Until lab 38, a new leader may be missing acknowledged records.";
            default -> null;
        });
    }

    /** Returns true for the book's broker from step 37.1 to step 38.1, whose followers can't replace an entry yet. */
    boolean replicatesWithoutRepair() throws IOException {
        var program = isFinished ? lab.oursAfter() : OwnBrokerSource.read(lab.sourceRoot());
        var replication = program.files().get("ownbroker/Replication.java");
        return replication != null && !replication.contains("makeRoomFor");
    }

    /** Returns the command line that chooses this lab and this many nodes. */
    String typed(String command) {
        return LearnerContext.type(command, lab.lab()) + (nodes == 1 ? "" : " --brokers " + nodes);
    }

    String inWords() {
        return (nodes == 1 ? "" : "three nodes of ") + (isFinished ? "our broker after lab " + lab.lab() : "your broker");
    }

    /** Returns the folder for the data. Ours has one for each lab, because it cannot read what a later lab has stored. */
    Path usualFolder() {
        var name = (isFinished ? "finished-" + lab.lab() + "-" : "") + (nodes == 1 ? "one" : "three");
        return repository.root().resolve(DATA).resolve(name);
    }

    /** Returns the usual folder in which a small broker is running. Fails if there are several. */
    static Optional<Path> runningFolder(Repository repository) throws IOException {
        var running = new ArrayList<Path>();
        for (var folder : Stream.ofNullable(repository.root().resolve(DATA).toFile().listFiles()).flatMap(Stream::of).toList()) {
            if (ControlPort.isOpen(folder.toPath())) {
                running.add(folder.toPath());
            }
        }
        if (running.size() > 1) {
            throw new WrongUse("brokers are running in several folders. Choose one with --data: "
                + running.stream().map(repository::show).sorted().collect(Collectors.joining(", ")));
        }
        return running.stream().findFirst();
    }
}
