seen: "renames are expected to reach the disk in their order"
step: 4
file: FileSwap.java
replace: "disk.forceDirectory(log);           // the decision"
with: "// the decision"
caughtBy: FileSwapCheck.killedThenPowerLost
message: "recover sees changes that were never forced"
breaks: "The last value stays. A reader of the compacted log finds the last value of each key."
