package brokerfromscratch.lab.learner;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.course.Milestones;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.project.TaskState;
import brokerfromscratch.lab.rules.RulesReport;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.tasks.Passed;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A learner with two computers who goes task by task, with a random detour before each step. Each of their lines has a mark. */
final class DetourWalk {
    private static final Pattern MARK = Pattern.compile("mine-\\d+-");
    private static final Pattern ADVICE = Pattern.compile("lab(?:\\.cmd)? (start[-\\w ]*)$", Pattern.MULTILINE);
    private static final int ADVICE_AT_MOST = 6;

    private final Random random;
    private final List<Computer> computers;
    private final StringBuilder story = new StringBuilder();
    private final Map<String, Piece> answerWithMark = new HashMap<>();
    private final Set<Integer> challenges = new HashSet<>();
    private Map<String, String> earlier = Map.of();                         // the files before the last start
    private Computer here;
    private int marks;

    private interface Detour {
        void take() throws Exception;
    }

    DetourWalk(long seed, List<Computer> computers) {
        this.random = new Random(seed);
        this.computers = computers;
        here = computers.get(0);
        story.append("-Dseed=").append(seed).append('\n');
    }

    void walk(int moves) throws Exception {
        lab("start " + (31 + random.nextInt(7)) + " --tasks");
        var detours = new ArrayList<Detour>(List.of(this::print, this::comment, this::format, this::challenge, this::pull,
            this::freshClone, this::oldBuffer, this::restoreCopy, this::renameField, this::renameTask, this::breakAnswer,
            this::reopen, this::jump, this::goBack, this::restoreGivenCode, this::importOther, this::syntaxError));
        for (int move = 0; move < moves && here.project().position().step().comesBefore(new Stop(38, 3)); move++) {
            if (move % detours.size() == 0) {
                Collections.shuffle(detours, random);
            }
            detours.get(move % detours.size()).take();
            leadOn();
        }
    }

    // ---- what must hold ----

    /** Runs a command, and checks that it has announced each line that it took. */
    private String lab(String command) throws Exception {
        var before = here.project();
        var said = here.lab(command);
        story.append("$ ").append(command).append('\n').append(said).append('\n');
        var after = String.join("", here.project().files().values());
        var gone = MARK.matcher(String.join("", before.files().values())).results().map(MatchResult::group)
            .filter(mark -> !after.contains(mark)).toList();
        assertThat(gone).as("%s", story).allMatch(mark -> said.contains(mark) || answerWithMark.containsKey(mark)
            && said.matches("(?s).*(saved   %1$s:|%1$s, which has replaced).*"
                .formatted(Verdict.titleOf(answerWithMark.get(mark)))));
        if (said.startsWith("lab: ")) {
            assertThat(here.project().files()).as("%s", story).isEqualTo(before.files());
        } else if (command.equals("start")) {
            assertThat(gone).as("%s", story).isEmpty();
            assertThat(here.project().position().step().comesBefore(before.position().step())).as("%s", story).isFalse();
        }
        earlier = here.project().files().equals(before.files()) ? earlier : before.files();
        return said;
    }

    /** Does what {@code lab start} advises, until the project is at a later step. */
    private void leadOn() throws Exception {
        var from = here.project().position().step();
        for (int tries = 0; !from.comesBefore(here.project().position().step()) && from.comesBefore(new Stop(38, 3)); tries++) {
            assertThat(tries).as("%s", story).isLessThan(ADVICE_AT_MOST);
            var said = lab("start");
            if (said.contains("is not written yet")) {
                answerOpenTasks();
            } else if (said.contains("FAILED") || said.contains("does not compile")) {
                assertThat(said).contains("start --ours");
                lab("start --ours");
            } else if (said.startsWith("lab: ") || said.contains("To restore the given code") || said.contains("still doesn't")) {
                lab(ADVICE.matcher(said).results().reduce((first, last) -> last).orElseThrow().group(1));
            } else if (said.contains("Now let Kafka's own clients")) {
                new Milestones(here.context().progress()).passedAgain(here.context().course().ownBrokerLab(from.lab()).file());
            }
        }
        assertThat(story.substring(story.lastIndexOf("$ "))).as("%s", story).doesNotContain("still doesn't compile");
    }

    /** Mostly saves the verdict as {@code lab watch} would, because running the tests takes seconds. */
    private void answerOpenTasks() throws IOException {
        var open = tasks(TaskState.OPEN);
        for (var task : open) {
            answerWithMark.put(mark(), task);
            here.answer(task, "// " + lastMark() + "\n" + String.join("\n", task.task().alternative()));
        }
        if (random.nextInt(4) > 0) {
            var tests = List.of(new Verdict.Test("a test", Verdict.Kind.PASSED, List.of(), null));
            Passed.of(here.context()).note(new RulesReport(Optional.empty(),
                open.stream().map(task -> new Verdict(task, "", tests)).toList()));
        }
    }

    // ---- the detours ----

    private void print() throws IOException {
        for (int count = 0; count < 3; count++) {
            addAfterSomeLine("(?m)^(\t\t| {8})var .*;$", "System.out.println(\"" + mark() + "\");");
        }
    }

    private void comment() throws IOException {
        for (int count = 0; count < 5; count++) {
            addAfterSomeLine("(?m)^\\s+\\w.*;$", "// " + mark());
        }
    }

    private void syntaxError() throws Exception {
        addAfterSomeLine("(?m)^(\t\t| {8})var .*;$", "if (\"" + mark() + "\"");
        lab("start --ours");
    }

    private void addAfterSomeLine(String regex, String line) throws IOException {
        var path = anyOf(here.project().files().keySet()).orElseThrow();
        var text = here.text(path);
        var end = anyOf(Pattern.compile(regex).matcher(text).results().map(MatchResult::end).toList());
        if (end.isPresent()) {
            Files.writeString(here.sources().resolve(path),
                text.substring(0, end.get()) + "\n" + line + text.substring(end.get()));
            var number = text.substring(0, end.get()).lines().count();
            here.project().tasks().stream().filter(task -> task.path().equals(path) && here.project().lineOf(task) > 0)
                .filter(task -> here.project().lineOf(task) <= number).max(Comparator.comparing(here.project()::lineOf))
                .ifPresent(task -> answerWithMark.put(lastMark(), task));
            note("adds " + line + " to " + path + ":" + number);
        }
    }

    private void format() throws IOException {
        note("formats");
        for (var file : here.project().files().entrySet()) {
            Files.writeString(here.sources().resolve(file.getKey()), file.getValue().replace("    ", "\t")
                .replaceAll("(?m)\\) \\{$", ")\n{").replaceAll("(?m)^(?!\\s*[/*])([^\"\n]*?), ", "$1,\n").replace("\n", "\r\n"));
        }
    }

    private void challenge() throws Exception {
        var lab = here.project().position().step().lab() - 1;
        if (List.of(32, 33, 35, 37).contains(lab) && challenges.add(lab)) {
            note("solves the challenge of chapter " + lab);
            Challenges.solve(here, lab);
        }
    }

    private void pull() throws IOException {
        note("pulls on the other computer");
        var other = computers.get(1 - computers.indexOf(here));
        other.pull(here);
        here = other;
    }

    private void freshClone() throws IOException {
        note("clones");
        Folders.delete(here.root().resolve(".lab"));
    }

    private void importOther() throws Exception {
        var old = here;
        here = computers.get(1 - computers.indexOf(here));
        here.lab("reset 31");
        Folders.delete(here.root().resolve(".lab"));
        lab("start --tasks");
        lab("import " + old.root());
        assertThat(here.project().files()).as("%s", story).isEqualTo(old.project().files());
    }

    private void oldBuffer() throws IOException {
        var path = anyOf(earlier.keySet().stream().filter(each -> !earlier.get(each).equals(here.text(each))).toList());
        if (path.isPresent() && here.text(path.get()) != null) {
            note("saves an old buffer of " + path.get());
            Files.writeString(here.sources().resolve(path.get()), earlier.get(path.get()));
        }
    }

    private void restoreCopy() throws IOException {
        var copies = here.context().course().ownBrokerLab(31).aside().toFile().listFiles();
        var copy = anyOf(Stream.ofNullable(copies).flatMap(Stream::of).sorted().toList());
        if (copy.isPresent()) {
            note("restores a copy");
            Folders.copy(copy.get().toPath(), Folders.empty(here.sources()));
        }
    }

    private void renameField() throws IOException {
        var field = anyOf(List.of("Partition.byLastOffset", "Journal.places", "Group.members", "Broker.metadata")).orElseThrow();
        rename("ownbroker/" + field.replaceFirst("\\..*", ".java"), field.replaceFirst(".*\\.", ""));
    }

    private void renameTask() throws IOException {
        var task = anyOf(tasks(TaskState.READERS).stream().filter(each -> each.task().signature().get(0).contains("private"))
            .toList());
        if (task.isPresent()) {
            rename(task.get().path(), task.get().task().method());
        }
    }

    private void rename(String path, String name) throws IOException {
        if (here.text(path) != null) {
            note("renames " + name);
            Files.writeString(here.sources().resolve(path),
                here.text(path).replaceAll("(?<![\\w.]|/[/*].{0,99})(this\\.)?" + name + "\\b", "$1renamed" + name));
        }
    }

    private void breakAnswer() throws Exception {
        answerOpenTasks();
        var task = anyOf(tasks(TaskState.READERS));
        var mark = answerWithMark.keySet().stream().filter(each -> task.equals(Optional.of(answerWithMark.get(each))))
            .filter(each -> here.text(task.orElseThrow().path()).contains("// " + each)).sorted(Comparator.comparing(
                each -> here.text(task.orElseThrow().path()).indexOf(each))).findFirst();
        if (mark.isPresent()) {
            note("breaks " + task.orElseThrow().id());
            here.edit(task.get().path(), "// " + mark.get(), "$0\nif (true) { throw new IllegalStateException(); }");
        }
    }

    private void reopen() throws Exception {
        var task = anyOf(tasks(TaskState.OURS));
        if (task.isPresent()) {
            lab("start --stub " + task.get().id());
            assertThat(lab("start")).contains(Verdict.titleOf(task.get()) + " is not written yet");
        }
    }

    private void jump() throws Exception {
        lab("start " + Math.min(38, here.project().position().step().lab() + 1));
    }

    private void goBack() throws Exception {
        lab("start " + Math.max(31, here.project().position().step().lab() - 1) + " 2");
    }

    private void restoreGivenCode() throws Exception {
        lab("start " + here.project().position().step().toString().replace('.', ' '));
    }

    private List<Piece> tasks(TaskState state) {
        var project = here.project();
        return project.tasks().stream().filter(task -> project.state(task) == state).toList();
    }

    private <T> Optional<T> anyOf(Collection<T> all) {
        return all.stream().skip(all.isEmpty() ? 0 : random.nextInt(all.size())).findFirst();
    }

    private String mark() {
        marks++;
        return lastMark();
    }

    private String lastMark() {
        return "mine-" + marks + "-";
    }

    private void note(String detour) {
        story.append("# ").append(detour).append('\n');
    }
}
