// Lab 18, by hand. Start it with:  ./lab jshell 18 --finished --script labs/18-raft-log/explore.jsh
// or open the shell with  ./lab jshell 18 --finished  and type the lines one by one.

// The moves that lose a committed record with naive(). Watch what node 1 commits: it appears in parentheses.
mine()
elect(1)
write("a")
elect(3)
elect(1)
fetch(2)
fetch(2)

// One more record reaches node 2. Can node 3 still be elected?
fetch(2)
elect(3)

// Node 3 has missed everything, and the leader deletes it.
snapshot()
fetch(3)

// Now you: begin again, and make a follower get DIVERGING twice in a row.
