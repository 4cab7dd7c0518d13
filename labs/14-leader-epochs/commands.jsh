import static brokerfromscratch.testkit.replication.Outages.What.*
import static brokerfromscratch.testkit.shell.OutageCommands.*
