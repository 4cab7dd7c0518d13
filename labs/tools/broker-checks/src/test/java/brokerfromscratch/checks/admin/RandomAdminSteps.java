package brokerfromscratch.checks.admin;

import brokerfromscratch.checks.admin.AdminStep.Kind;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/** Chooses admin requests. Most concern the same subject as the one before, because that is when old knowledge shows. */
public final class RandomAdminSteps {
    private static final Set<Kind> VALIDATING =
            Set.of(Kind.CREATE_TOPIC, Kind.ADD_PARTITIONS, Kind.SET_RETENTION, Kind.SET_QUOTA);

    private final SplittableRandom random;
    private final Set<Kind> leftOut;
    private String subject = AdminStep.SUBJECTS.get(0);

    public RandomAdminSteps(SplittableRandom random, Set<Kind> leftOut) {
        this.random = random;
        this.leftOut = leftOut;
    }

    public AdminStep next() {
        if (random.nextInt(5) == 0) {
            subject = any(AdminStep.SUBJECTS);
        }
        var kind = any(kinds().stream().filter(each -> !leftOut.contains(each)).toList());
        return new AdminStep(kind, subject, value(kind), VALIDATING.contains(kind) && random.nextInt(5) == 0);
    }

    private List<Kind> kinds() {
        return switch (subject) {
            case AdminStep.CLUSTER -> List.of(Kind.DENY, Kind.ALLOW, Kind.ALLOW, Kind.SET_QUOTA, Kind.SET_QUOTA, Kind.SET_USER,
                    Kind.DELETE_USER);
            case AdminStep.MOVING -> List.of(Kind.MOVE, Kind.CANCEL_MOVE, Kind.LIST_MOVES);
            case AdminStep.ELECTING -> List.of(Kind.REORDER, Kind.ELECT);
            default -> List.of(Kind.CREATE_TOPIC, Kind.CREATE_TOPIC, Kind.DELETE_TOPIC, Kind.ADD_PARTITIONS, Kind.SET_RETENTION,
                    Kind.SET_RETENTION, Kind.SET_RETENTION, Kind.DENY, Kind.ALLOW, Kind.ALLOW);
        };
    }

    private int value(Kind kind) {
        return switch (kind) {
            case ADD_PARTITIONS -> random.nextInt(2, 4);
            case SET_RETENTION, SET_QUOTA -> random.nextInt(3);
            case REORDER -> random.nextInt(1, 4);
            default -> 0;
        };
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
