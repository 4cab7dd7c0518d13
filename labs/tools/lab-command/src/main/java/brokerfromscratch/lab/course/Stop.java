package brokerfromscratch.lab.course;

/** A step of labs 31 to 38, up to whose end {@code lab} has supplied the code. The progress file has its components. */
public record Stop(int lab, int step) {
    boolean comesBefore(Stop other) {
        return lab != other.lab ? lab < other.lab : step < other.step;
    }
}
