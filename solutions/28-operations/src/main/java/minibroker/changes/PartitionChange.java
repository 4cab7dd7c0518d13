package minibroker.changes;

import java.util.ArrayList;
import java.util.Optional;
import java.util.stream.Collectors;
import minibroker.controller.LeaderElection;
import minibroker.metadata.Candidates;
import minibroker.metadata.EligibleReplicas;
import minibroker.metadata.LogEnd;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.reassignment.ReassignmentRecord;
import minibroker.reassignment.Reassignments;

/**
 * What differs between two states of a partition, and why. The metadata stores no reasons, so they are derived from what else has
 * changed between the two images. A reason names no partition, so that many changes can share it.
 */
record PartitionChange(MetadataImage before, MetadataImage after, PartitionRecord old, PartitionRecord now) {

    /** Returns the differences, such as {@code leader 1 -> 2, isr [1, 2] -> [2]}; empty if there are none. */
    String what() {
        var parts = new ArrayList<String>();
        if (hasOtherLeader()) {
            parts.add("leader %s -> %s in epoch %d".formatted(leaderOf(old), leaderOf(now), now.leaderEpoch()));
        }
        if (hasOtherIsr()) {
            parts.add("isr " + old.isr() + " -> " + now.isr());
        }
        if (!candidates(before).eligible().equals(candidates(after).eligible())) {
            parts.add("Elr " + candidates(before).eligible() + " -> " + candidates(after).eligible());
        }
        if (!candidates(before).lastKnown().equals(candidates(after).lastKnown())) {
            parts.add("LastKnownElr " + candidates(before).lastKnown() + " -> " + candidates(after).lastKnown());
        }
        if (hasOtherReplicas()) {
            parts.add("replicas " + old.replicas() + " -> " + now.replicas());
        }
        move(after).filter(move -> !move(before).equals(Optional.of(move)))
                .ifPresent(move -> parts.add("target " + move.target()));
        return String.join(", ", parts);
    }

    boolean hasOtherLeader() {
        return old.leader() != now.leader();
    }

    boolean hasOtherIsr() {
        return old.isr().size() != now.isr().size() || !old.isr().containsAll(now.isr());
    }

    boolean hasOtherReplicas() {
        return !old.replicas().equals(now.replicas());
    }

    boolean hasNoLeader() {
        return now.leader() == LeaderElection.NOBODY;
    }

    private static String leaderOf(PartitionRecord state) {
        return state.leader() == LeaderElection.NOBODY ? "none" : Integer.toString(state.leader());
    }

    /** Returns the words after "because". */
    String why() {
        var reasons = new ArrayList<String>();
        whyMoved().ifPresent(reasons::add);
        old.isr().stream().filter(this::isOut).map(this::whyOut).forEach(reasons::add);
        old.replicas().stream().filter(this::isNoCandidate).map(this::whyOut).forEach(reasons::add);
        now.isr().stream().filter(id -> !old.isr().contains(id) && !hasNoLeader() && id != now.leader())
                .forEach(id -> reasons.add("broker " + id + " has caught up"));
        whyLeads().ifPresent(reasons::add);
        if (reasons.isEmpty()) {
            return hasNoLeader() || hasOtherIsr() ? "a broker has lost its log"
                    : "a broker has lost its log, or min.insync.replicas was lowered";
        }
        return reasons.stream().distinct().collect(Collectors.joining(", and "));
    }

    private Optional<String> whyMoved() {
        var earlier = move(before);
        var current = move(after);
        if (current.isPresent()) {
            return current.equals(earlier) ? Optional.empty()
                    : Optional.of(earlier.isEmpty() ? "a move has begun" : current.get().target().equals(current.get().original())
                            ? "the move was cancelled, and waits for the original replicas" : "the move has another target");
        }
        if (earlier.isEmpty()) {
            return hasOtherReplicas() ? Optional.of("a move was complete immediately") : Optional.empty();
        }
        var isCancelled = now.replicas().equals(earlier.get().original()) && !now.replicas().equals(earlier.get().target());
        return Optional.of(isCancelled ? "the move was cancelled" : "the move is complete");
    }

    private Optional<ReassignmentRecord> move(MetadataImage image) {
        return Reassignments.in(image).find(now.topicId(), now.partition());
    }

    /** The last in-sync replica can stay in that list while it cannot lead. */
    private boolean isOut(int id) {
        return now.replicas().contains(id) && (!now.isr().contains(id) || id == old.leader() && hasNoLeader());
    }

    /** Returns true if a candidate has become last known, or has left both lists while the partition waits for a leader. */
    private boolean isNoCandidate(int id) {
        var was = candidates(before);
        var is = candidates(after);
        return was.eligible().contains(id) && is.lastKnown().contains(id)
                || hasNoLeader() && now.replicas().contains(id) && was.contains(id) && !is.contains(id);
    }

    private String whyOut(int id) {
        if (candidates(after).lastKnown().contains(id)) {
            return LogEnd.IGNORED.equals(EligibleReplicas.in(after).of(now).logEnds().get(id))
                    ? "an unclean election has stopped waiting for broker " + id
                    : "broker " + id + " has returned from a crash or without its complete log, and may lack records";
        }
        if (hasNoLeader() && !candidates(after).contains(id) && !now.isr().contains(id) && !before.isAvailable(id)) {
            return "broker " + id + " has returned without its complete log";
        }
        if (!after.isAvailable(id)) {
            return "broker " + id + " is fenced (it has stopped or is not reachable)";
        }
        if (!after.isOnline(now, id)) {
            return "the data directory on broker " + id + " is offline";
        }
        if (hasRegistered(id)) {
            return "broker " + id + " has registered again";
        }
        return "broker " + id + (id == old.leader() ? " cannot write to its disk" : " lags behind or cannot write to its disk");
    }

    private boolean hasRegistered(int id) {
        return !before.broker(id).map(MetadataImage.Broker::epoch).equals(after.broker(id).map(MetadataImage.Broker::epoch));
    }

    /** Returns nothing if the new leader simply replaces one that is out. */
    private Optional<String> whyLeads() {
        if (!hasOtherLeader() || hasNoLeader()) {
            return Optional.empty();
        }
        if (EligibleReplicas.in(before).isUnclean(old, now, after)) {
            return Optional.of("an unclean election has chosen among the running replicas, so records may be lost");
        }
        if (!old.isr().contains(now.leader()) && old.leader() == LeaderElection.NOBODY) {
            return Optional.of("broker " + now.leader() + (candidates(before).eligible().contains(now.leader())
                    ? " is an eligible leader replica" : " has the most recent log (any record that it lacks is lost)"));
        }
        if (old.leader() == LeaderElection.NOBODY) {
            return Optional.of("broker " + now.leader() + (hasRegistered(now.leader()) ? " has registered" : " can lead again"));
        }
        return now.isr().contains(old.leader()) ? Optional.of("the preferred leader was elected") : Optional.empty();
    }

    private Candidates candidates(MetadataImage image) {
        return EligibleReplicas.in(image).of(now).candidates();
    }
}
