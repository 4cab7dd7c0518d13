import minibroker.metadata.MetadataRecord.PartitionRecord
import static brokerfromscratch.testkit.shell.ControllerCommands.*
// ShellCommands has this, too. An import by name comes first.
import static brokerfromscratch.testkit.shell.ControllerCommands.help
import static brokerfromscratch.testkit.shell.ControllerCommands.pause
import static brokerfromscratch.testkit.shell.ControllerCommands.resume

System.out.println("A controller by hand: naive()  mine()  send(\"a\")  pause(2)  resume(2)  seconds(10)  copy(2)  reboot(2)")
