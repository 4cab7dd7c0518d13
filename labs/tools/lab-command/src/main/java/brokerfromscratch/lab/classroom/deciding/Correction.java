package brokerfromscratch.lab.classroom.deciding;

import brokerfromscratch.lab.classroom.common.Points;
import java.math.BigDecimal;

/** A mark that the instructor has set in {@code corrections.csv}. */
public record Correction(Points core, Points optional, String remark) {

    /** Counts a row's points as core points up to the lab's maximum of those, and the rest as optional ones. */
    static Correction of(Corrections.Row row, Maximum maximum) {
        var core = maximum.isKnown() ? row.points().min(BigDecimal.valueOf(maximum.core())) : row.points();
        return new Correction(new Points(core, maximum.core()), new Points(row.points().subtract(core), maximum.optional()),
            row.remark());
    }

    public Points total() {
        return core.plus(optional);
    }
}
