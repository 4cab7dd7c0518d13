package minibroker.group;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import minibroker.group.GroupMetadata.State;
import org.apache.kafka.common.protocol.Errors;

/** Written from the page alone: one list for each kind of waiting, and a flag for the first generation. The leader is the member that sends assignments. */
public final class ClassicGroup {
    private State state;
    private int generation;
    private String leader;
    private final Map<String, GroupMember> members = new LinkedHashMap<>();
    private final List<String> joined = new ArrayList<>();
    private final List<String> wantPartitions = new ArrayList<>();
    private boolean starting;

    public ClassicGroup(GroupMetadata saved) {
        state = saved.state();
        generation = saved.generation();
        leader = saved.leader();
        members.putAll(saved.members());
    }

    public Map<String, Errors> join(GroupMember member) {
        Map<String, Errors> result = startRebalance();
        members.put(member.memberId(), member);
        if (!joined.contains(member.memberId())) {
            joined.add(member.memberId());
        }
        if (!starting && joined.size() == members.size()) {
            result.putAll(beginGeneration());
        }
        return result;
    }

    private Map<String, Errors> startRebalance() {
        Map<String, Errors> result = new HashMap<>();
        if (state != State.PREPARING_REBALANCE) {
            if (state == State.EMPTY) {
                starting = true;
            }
            for (String id : wantPartitions) {
                result.put(id, Errors.REBALANCE_IN_PROGRESS);
            }
            wantPartitions.clear();
            joined.clear();
            state = State.PREPARING_REBALANCE;
        }
        return result;
    }

    public Map<String, Errors> remove(String memberId) {
        wantPartitions.remove(memberId);
        Map<String, Errors> result = startRebalance();
        members.remove(memberId);
        joined.remove(memberId);
        if (!starting && joined.size() == members.size()) {
            result.putAll(beginGeneration());
        }
        return result;
    }

    public Map<String, Errors> beginGeneration() {
        Map<String, Errors> result = new HashMap<>();
        generation++;
        starting = false;
        if (members.isEmpty()) {
            state = State.EMPTY;
            leader = null;
            return result;
        }
        leader = joined.get(0);
        state = State.COMPLETING_REBALANCE;
        for (String id : joined) {
            result.put(id, Errors.NONE);
        }
        joined.clear();
        return result;
    }

    public Map<String, Errors> sync(String memberId, Map<String, ByteBuffer> assignments) {
        Map<String, Errors> result = new HashMap<>();
        if (state == State.STABLE) {
            result.put(memberId, Errors.NONE);
            return result;
        }
        wantPartitions.add(memberId);
        if (!assignments.isEmpty()) {
            for (String id : assignments.keySet()) {
                members.put(id, members.get(id).withAssignment(assignments.get(id)));
            }
            state = State.STABLE;
            for (String id : wantPartitions) {
                result.put(id, Errors.NONE);
            }
            wantPartitions.clear();
        }
        return result;
    }

    public GroupMetadata metadata() {
        return new GroupMetadata(state, generation, leader, members);
    }
}
