seen: "on Linux, a rename replaces the old file"
step: 4
file: FileSwap.java
replace: "if (disk.exists(place))"
with: "if (name.endsWith(RETIRED) && disk.exists(place))"
caughtBy: FileSwapCheck.onWindows
message: "Windows does not replace an open file"
breaks: "The last value stays. A reader of the compacted log finds the last value of each key."
