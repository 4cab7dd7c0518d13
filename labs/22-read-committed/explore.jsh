// Lab 22, by hand. Start it with:  ./lab jshell 22 --finished --script labs/22-read-committed/explore.jsh
// or open the shell with  ./lab jshell 22 --finished  and type the lines one by one.

// The producers 7 and 8 write one record each, and 8 commits. Why can nobody read its record?
var index = new TransactionIndex()
index.appended(7, 0)
index.appended(8, 1)
index.ended(8, 2, true)
index.lastStableOffset(3)

// Producer 7 aborts. Which high watermark lets the consumers continue?
index.ended(7, 3, false)
index.lastStableOffset(3)
index.lastStableOffset(4)

// Its next transaction commits. What would a consumer at offset 4 do if it got the first of these two lists?
index.appended(7, 4)
index.ended(7, 5, true)
index.aborted(0, 6)
index.aborted(4, 6)

// Now you: let producer 9 write at offset 6, and never end its transaction. What can the others do to move the last stable offset?
