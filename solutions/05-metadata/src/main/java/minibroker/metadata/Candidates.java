package minibroker.metadata;

import java.util.List;

/**
 * The replicas of a partition that are not in sync, but may still become its leader (KIP-966). Both lists have ids of brokers,
 * and are empty while enough replicas are in sync.
 *
 * @param eligible  these have all committed records. Kafka's tools call them {@code Elr}, the eligible leader replicas
 * @param lastKnown these had all committed records until they crashed, and may have lost some then: {@code LastKnownElr}
 */
public record Candidates(List<Integer> eligible, List<Integer> lastKnown) {
    /** Two empty lists. */
    public static final Candidates NONE = new Candidates(List.of(), List.of());

    /** Copies the lists. */
    public Candidates {
        eligible = List.copyOf(eligible);
        lastKnown = List.copyOf(lastKnown);
    }

    /** Returns true if the broker is in one of the lists. */
    public boolean contains(int brokerId) {
        return eligible.contains(brokerId) || lastKnown.contains(brokerId);
    }
}
