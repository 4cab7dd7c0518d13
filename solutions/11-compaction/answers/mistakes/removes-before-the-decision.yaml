seen: "old files without a successor go first, so that no marker is needed"
step: 4
file: FileSwap.java
replace: "disk.open(cleaned + \"/\" + name + RETIRED).release();"
with: "disk.rename(log + \"/\" + name, log + \"/\" + name + \".deleted\");"
caughtBy: FileSwapCheck.killed
message: "Until the decision, the old log must be complete"
breaks: "The last value stays. A reader of the compacted log finds the last value of each key."
