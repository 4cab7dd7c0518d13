package brokerfromscratch.lab.classroom.common;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** What somebody has earned, and the most that they could have. Only a correction gives a fraction of a point. */
public record Points(BigDecimal value, int max) {
    public static final Points ZERO = new Points(0, 0);

    public Points {
        value = new BigDecimal(value.stripTrailingZeros().toPlainString());
    }

    public Points(int value, int max) {
        this(BigDecimal.valueOf(value), max);
    }

    public Points plus(Points other) {
        return new Points(value.add(other.value), max + other.max);
    }

    /** Returns the same share of another maximum, with two decimals. */
    public BigDecimal outOf(BigDecimal otherMax) {
        return otherMax.multiply(value).divide(BigDecimal.valueOf(Math.max(1, max)), 2, RoundingMode.HALF_UP);
    }

    /** Rounds down, so that 100 means all points. */
    public int percent() {
        return max == 0 ? 0 : value.movePointRight(2).intValue() / max;
    }

    /** Returns false for a correction in a lab that has no graded file, from which its maximum would be known. */
    public boolean hasMax() {
        return max > 0 || value.signum() == 0;
    }

    public String inWords() {
        return hasMax() ? value + " of " + max : value.toString();
    }
}
