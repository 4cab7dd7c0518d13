import java.time.*
// The broker has this name, too. An import by name comes first.
import java.time.Clock
import static brokerfromscratch.testkit.shell.ReadingCommands.*

System.out.println("Without a broker: graceMinutes(10)  reading(\"c-1\", \"10:20\", -18)  container(\"c-1\", \"fish -15\")  changelogs()")
