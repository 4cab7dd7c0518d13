package brokerfromscratch.lab.project;

import brokerfromscratch.lab.marks.OwnBrokerSource;
import brokerfromscratch.lab.pieces.Piece;

/** The end of a step in labs 31 to 38. Step 0 is the beginning of the lab. */
public record Stop(int lab, int step) {
    /** Where an empty project is. */
    public static final Stop BEGINNING = new Stop(OwnBrokerSource.FIRST_LAB, 0);

    public static Stop of(Piece piece) {
        return new Stop(piece.lab(), piece.step());
    }

    public boolean comesBefore(Stop other) {
        return lab != other.lab ? lab < other.lab : step < other.step;
    }

    /** Returns true if our program has this piece by now. */
    public boolean includes(Piece piece) {
        return piece.compareToStep(lab, step) <= 0;
    }

    @Override
    public String toString() {
        return lab + "." + step;
    }
}
