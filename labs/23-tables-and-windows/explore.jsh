// Lab 23, by hand. Start it with:  ./lab jshell 23 --finished --script labs/23-tables-and-windows/explore.jsh
// or open the shell with  ./lab jshell 23 --finished  and type the lines one by one.

// An hour stays open for three more hours. Which average does the late reading change? And the repeated one?
graceMinutes(180)
reading("c-2", "10:00", -18)
reading("c-1", "12:20", -18)
reading("c-2", "10:40", -3)
reading("c-2", "10:40", -3)

// Which of these two readings causes the report of c-2?
reading("c-1", "13:59", -18)
reading("c-1", "14:00", -18)

// The clock of c-1 is wrong. What happens to a reading of c-2 that is on time?
reading("c-1", "23:00", -18)
reading("c-2", "14:20", -18)

// Now you: load bananas with container("c-2", "bananas 14"), and send a warm reading from the time of the fish.
