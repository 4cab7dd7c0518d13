seen: "old files without a successor go first, so that no marker is needed"
step: 4
file: FileSwap.java
replace: "disk.open(cleaned + \"/\" + name + RETIRED).release();"
with: "disk.rename(log + \"/\" + name, log + \"/\" + name + \".deleted\");"
caughtBy: FileSwapCheck.killed
message: "Change no old file before the decision"
got: "{0.log=old, 100.log=old, 300.log=old, 400.log=old, 500.log=old}, after replace: rename limits-0/2..."
breaks: "The last value stays. A reader of the compacted log finds the last value of each key."
