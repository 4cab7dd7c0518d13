package minibroker.group;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.UpTo;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import minibroker.group.GroupMetadata.State;
import org.apache.kafka.common.protocol.Errors;

/**
 * The random calls of step 1. Any member that has joined may be the leader, so they do not compare with the finished class, but
 * with what the page requires. They leave out calls that the broker never makes, and what only the code review asks for.
 */
public final class GenerationCalls {
    private final Set<String> members = new TreeSet<>();
    private final Set<String> waiting = new TreeSet<>();
    private final ClassicGroup group;
    private State state;
    private int generation;
    private boolean isFirst;                                // the group was empty, and no generation has begun since
    private boolean isOver;                                 // all members have left

    /** Continues a stable group with the members m0, m1 and so on, or begins a new one in generation 0. */
    public GenerationCalls(@UpTo(3) int savedMembers, @From(1) @UpTo(1_000_000) int savedGeneration) {
        this.generation = savedMembers == 0 ? 0 : savedGeneration;
        IntStream.range(0, savedMembers).forEach(i -> members.add("m" + i));
        this.group = new ClassicGroup(new GroupMetadata("consumer", generation, "range", members.isEmpty() ? null : "m0",
            members.stream().map(Groups::member).toList()));
        this.isFirst = members.isEmpty();
        this.state = isFirst ? State.EMPTY : State.STABLE;
    }

    public void join(@UpTo(3) int member) {
        join("m" + member);
    }

    /** All members that have not joined yet do so. Before that, so many new ones join. */
    public void allJoin(@UpTo(2) int newMembers) {
        for (int i = 0; i < newMembers && members.size() < 8; i++) {
            join("n" + members.size());
        }
        members.stream().filter(id -> !waiting.contains(id)).toList().forEach(this::join);
    }

    private void join(String id) {
        if (!isOver && !(state == State.COMPLETING_REBALANCE && waiting.contains(id))) {
            var answers = group.join(Groups.member(id));
            members.add(id);
            var expected = rebalance();
            waiting.add(id);
            verify("join(" + id + ")", answers, expected);
        }
    }

    public void remove(@UpTo(3) int member) {
        var id = "m" + member;
        if (!isFirst && members.remove(id)) {
            var answers = new TreeMap<>(group.remove(id));
            answers.remove(id);                             // an answer to this member would reach nobody
            waiting.remove(id);
            verify("remove(" + id + ")", answers, rebalance());
        }
    }

    /** The time is over. Members that have not joined keep their places, as static members do. */
    public void beginGeneration() {
        if (state == State.PREPARING_REBALANCE && !waiting.isEmpty()) {
            var answers = group.beginGeneration();
            verify("beginGeneration()", answers, nextGeneration());
        }
    }

    public void sync(@UpTo(3) int member) {
        sync("m" + member);
    }

    public void leaderSyncs() {
        sync(String.valueOf(group.metadata().leader()));
    }

    private void sync(String id) {
        if (members.contains(id) && state != State.PREPARING_REBALANCE) {
            var assigns = state == State.COMPLETING_REBALANCE && id.equals(group.metadata().leader());
            var assignments = new TreeMap<String, ByteBuffer>();
            members.forEach(each -> assignments.put(each, Groups.bytes(each + " in " + generation)));
            var answers = group.sync(id, assigns ? assignments : Map.of());
            waiting.add(id);
            state = assigns ? State.STABLE : state;
            verify("sync(" + id + ")", answers, state == State.STABLE ? answerWaiting(Errors.NONE) : Map.of());
            members.stream().filter(any -> assigns).limit(4).forEach(each ->
                expect("the partitions of " + each, Groups.partitions(group, each)).toBe(each + " in " + generation));
        }
    }

    private Map<String, Errors> rebalance() {
        var expected = state == State.PREPARING_REBALANCE ? Map.<String, Errors>of()
            : answerWaiting(Errors.REBALANCE_IN_PROGRESS);
        isOver = members.isEmpty();
        state = isOver ? State.EMPTY : State.PREPARING_REBALANCE;
        return expected;
    }

    private Map<String, Errors> nextGeneration() {
        var leader = group.metadata().leader();
        if (group.metadata().state() == State.COMPLETING_REBALANCE) {
            expect("the leader", leader).toSatisfy(leader != null && waiting.contains(leader), "one of " + waiting, "");
        }
        generation++;
        state = State.COMPLETING_REBALANCE;
        isFirst = false;
        return answerWaiting(Errors.NONE);
    }

    private Map<String, Errors> answerWaiting(Errors error) {
        var answers = new TreeMap<String, Errors>();
        waiting.forEach(id -> answers.put(id, error));
        waiting.clear();
        return answers;
    }

    private void verify(String call, Map<String, Errors> answers, Map<String, Errors> expected) {
        var haveAllJoined = state == State.PREPARING_REBALANCE && !isFirst && waiting.size() == members.size();
        expect("the answers of " + call, answers).toBe(haveAllJoined ? nextGeneration() : expected);
        var metadata = group.metadata();
        expect("the state after " + call, metadata.state()).toBe(state);
        expect("the members after " + call, metadata.members().keySet()).toBe(members);
        if (!isOver) {
            expect("the generation after " + call, metadata.generation()).toBe(generation);
        }
    }
}
