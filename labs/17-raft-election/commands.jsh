import static brokerfromscratch.testkit.shell.ElectionCommands.*
// ShellCommands has these, too. An import by name comes first.
import static brokerfromscratch.testkit.shell.ElectionCommands.help
import static brokerfromscratch.testkit.shell.ElectionCommands.restart

System.out.println("Elections by hand: naive()  mine()  candidate(1)  deliver(1, 3)  lose(1, 3)  restart(3)")
