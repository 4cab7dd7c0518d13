package brokerfromscratch.lab.explore;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import java.io.IOException;

/** Runs the part of {@code lab doctor} that depends on the Java installation. The rest would connect to port 9092. */
public final class DoctorTrials {
    private DoctorTrials() {}

    public static void main(String[] arguments) throws IOException {
        System.exit(DoctorCommand.show(DoctorCommand.trials(Repository.ofThisCommand()), Terminal.ofThisProcess()));
    }
}
