// Lab 15, by hand. Start it with:  ./lab jshell 15 --finished --script labs/15-controller/explore.jsh
// or open the shell with  ./lab jshell 15 --finished  and type the lines one by one.

// The moves that lose a reading with naive(). Which broker leads at their end?
mine()
pause(2)
seconds(10)
send("a")
pause(1)
resume(2)
seconds(10)

// The last in-sync replica fails. Broker 2 is running, but the partition waits.
pause(3)
seconds(10)
resume(3)

// The leader loses its power, and its last reading. With naive(), it would still lead.
mine()
send("a")
reboot(1)

// Now you: let broker 1 become the leader again without a loss. You need copy(1).
