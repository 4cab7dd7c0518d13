package minibroker.quorum;

import static brokerfromscratch.testkit.shell.QuorumCommands.elect;
import static brokerfromscratch.testkit.shell.QuorumCommands.fetch;
import static brokerfromscratch.testkit.shell.QuorumCommands.naive;
import static brokerfromscratch.testkit.shell.QuorumCommands.write;

/** {@code lab break 18}: a record is on two of three nodes, and is lost. This is figure 8 of the Raft paper. */
final class ItBreaks {
    private ItBreaks() {}

    public static void main(String[] arguments) {
        naive();
        elect(1);
        write("a");
        elect(3);
        elect(1);
        fetch(2);
        fetch(2);
        elect(3);
    }
}
