package brokerfromscratch.checks.admin;

import brokerfromscratch.checks.admin.AdminStep.Answer;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.protocol.Errors;

/** The state of one subject, and the rules by which a request changes it. A fact whose value is 0 is left out. */
public record Facts(Map<Fact, Integer> values) {
    public static final Facts NONE = new Facts(Map.of());

    /** {@code DENIED}, {@code USER} and {@code MOVING} are 1 or 0. {@code PREFERRED} is the first replica. */
    public enum Fact {
        PARTITIONS, RETENTION, DENIED, QUOTA, USER, MOVING, PREFERRED, LEADER
    }

    /** The answer to a request, and the state after it. */
    record Outcome(Answer answer, Facts after) {}

    public Facts with(Fact fact, int value) {
        var changed = new TreeMap<>(values);
        changed.put(fact, value);
        changed.remove(fact, 0);
        return new Facts(changed);
    }

    private int get(Fact fact) {
        return values.getOrDefault(fact, 0);
    }

    private boolean has(Fact fact) {
        return values.containsKey(fact);
    }

    Outcome outcomeOf(AdminStep step) {
        var refusal = refusalOf(step);
        if (refusal != Errors.NONE) {
            return new Outcome(Answer.of(refusal), this);
        }
        return new Outcome(new Answer(Errors.NONE, countOf(step)), step.validateOnly() ? this : after(step));
    }

    private Errors refusalOf(AdminStep step) {
        var ifMissing = has(Fact.PARTITIONS) ? Errors.NONE : Errors.UNKNOWN_TOPIC_OR_PARTITION;
        return switch (step.kind()) {
            case CREATE_TOPIC -> has(Fact.PARTITIONS) ? Errors.TOPIC_ALREADY_EXISTS : Errors.NONE;
            case DELETE_TOPIC -> ifMissing;
            case ADD_PARTITIONS -> step.value() <= get(Fact.PARTITIONS) ? Errors.INVALID_PARTITIONS : ifMissing;
            case SET_RETENTION -> has(Fact.DENIED) ? Errors.TOPIC_AUTHORIZATION_FAILED : ifMissing;
            case SET_QUOTA -> has(Fact.DENIED) ? Errors.CLUSTER_AUTHORIZATION_FAILED : Errors.NONE;
            case DELETE_USER -> has(Fact.USER) ? Errors.NONE : Errors.RESOURCE_NOT_FOUND;
            case CANCEL_MOVE -> has(Fact.MOVING) ? Errors.NONE : Errors.NO_REASSIGNMENT_IN_PROGRESS;
            case DENY, ALLOW, SET_USER, MOVE, LIST_MOVES, REORDER, ELECT -> Errors.NONE;
        };
    }

    private int countOf(AdminStep step) {
        return switch (step.kind()) {
            case ALLOW -> get(Fact.DENIED);
            case LIST_MOVES -> get(Fact.MOVING);
            case ELECT -> get(Fact.LEADER) == get(Fact.PREFERRED) ? 0 : 1;
            default -> 0;
        };
    }

    private Facts after(AdminStep step) {
        return switch (step.kind()) {
            case CREATE_TOPIC -> with(Fact.PARTITIONS, 1);
            case DELETE_TOPIC -> with(Fact.PARTITIONS, 0).with(Fact.RETENTION, 0);
            case ADD_PARTITIONS -> with(Fact.PARTITIONS, step.value());
            case SET_RETENTION -> with(Fact.RETENTION, step.value());
            case DENY -> with(Fact.DENIED, 1);
            case ALLOW -> with(Fact.DENIED, 0);
            case SET_QUOTA -> with(Fact.QUOTA, step.value());
            case SET_USER -> with(Fact.USER, 1);
            case DELETE_USER -> with(Fact.USER, 0);
            case MOVE -> with(Fact.MOVING, 1);
            case CANCEL_MOVE -> with(Fact.MOVING, 0);
            case LIST_MOVES -> this;
            case REORDER -> with(Fact.PREFERRED, step.value());
            case ELECT -> with(Fact.LEADER, get(Fact.PREFERRED));
        };
    }

    @Override
    public String toString() {
        return values.toString();
    }
}
