import static brokerfromscratch.testkit.shell.ZooKeeperCommands.*
// ShellCommands has this one, too. An import by name comes first.
import static brokerfromscratch.testkit.shell.ZooKeeperCommands.help
import static brokerfromscratch.testkit.shell.ZooKeeperCommands.pause

System.out.println("Controllers by hand: naive()  mine()  decide(1, 3)  write(1)  pause(1)  wake(1)  nodes()")
