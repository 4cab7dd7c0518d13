// Lab 16, by hand. Start it with:  ./lab jshell 16 --finished --script labs/16-zookeeper/explore.jsh
// or open the shell with  ./lab jshell 16  and type the lines one by one.

// The failure of the chapter, but with the class ControllerFence. Which nodes disappear with the session of broker 1?
mine()
decide(1, 1)
pause(1)
nodes()
decide(2, 3)
write(2)
write(1)
nodes()

// Now you: let broker 2 decide, lose its session, and become the controller again before it writes. Is its decision accepted?
// (No: it was made in an older epoch, and another controller may have changed everything in between.)
