package minibroker.replication;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Written from the page: one object for each replica, with flags. A rejected proposal is forgotten by the same method as an accepted one. */
public final class InSyncReplicas {
    private static class Replica {
        long end;
        boolean inSync;
        boolean proposed;
    }

    private final int leader;
    private final Map<Integer, Replica> replicas = new LinkedHashMap<>();

    public InSyncReplicas(int leader, Set<Integer> isr) {
        this.leader = leader;
        changed(isr);
    }

    private Replica replica(int id) {
        return replicas.computeIfAbsent(id, unknown -> new Replica());
    }

    public void fetched(int follower, long fetchOffset) {
        replica(follower).end = fetchOffset;
    }

    public long highWatermark(long leaderEndOffset) {
        long lowest = leaderEndOffset;
        for (Map.Entry<Integer, Replica> entry : replicas.entrySet()) {
            Replica replica = entry.getValue();
            if (entry.getKey() != leader && (replica.inSync || replica.proposed) && replica.end < lowest) {
                lowest = replica.end;
            }
        }
        return lowest;
    }

    public Set<Integer> propose(Set<Integer> excluded, long highWatermark) {
        Set<Integer> result = new HashSet<>();
        for (Map.Entry<Integer, Replica> entry : replicas.entrySet()) {
            Replica replica = entry.getValue();
            if (excluded.contains(entry.getKey())) {
                continue;
            }
            if (replica.inSync || replica.end >= highWatermark) {
                replica.proposed = true;
                result.add(entry.getKey());
            }
        }
        return result;
    }

    public void changed(Set<Integer> isr) {
        for (int id : isr) {
            replica(id);
        }
        for (Map.Entry<Integer, Replica> entry : replicas.entrySet()) {
            entry.getValue().inSync = isr.contains(entry.getKey());
            entry.getValue().proposed = false;
        }
    }
}
