import minibroker.election.OffsetAndEpoch
import static brokerfromscratch.testkit.shell.QuorumCommands.*
// ShellCommands has this, too. An import by name comes first.
import static brokerfromscratch.testkit.shell.QuorumCommands.help

System.out.println("A quorum by hand: naive()  mine()  elect(1)  write(\"a\")  fetch(2)  snapshot()  settle()")
