seen: "renames are expected to reach the disk in their order"
step: 4
file: FileSwap.java
replace: "disk.forceDirectory(log);           // the decision"
with: "// the decision"
caughtBy: FileSwapCheck.killedThenPowerLost
message: "Force the decision before you rely on it"
got: "{0.log=old, 200.log=old, 300.log=old, 400.log=old, 500.log=old}, after replace: forceDirectory li..."
breaks: "The last value stays. A reader of the compacted log finds the last value of each key."
