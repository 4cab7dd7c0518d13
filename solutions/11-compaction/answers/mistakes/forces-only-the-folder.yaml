seen: "forcing a folder is expected to force its files"
step: 4
file: FileSwap.java
replace: "file.force();"
with: ""
caughtBy: FileSwapCheck.powerLost
message: "Forcing a folder saves only names"
got: "{0.log=old, 100.log=new, 250.log=new, 300.log=damaged, 500.log=old}, after replace: forceDirector..."
breaks: "The last value stays. A reader of the compacted log finds the last value of each key."
