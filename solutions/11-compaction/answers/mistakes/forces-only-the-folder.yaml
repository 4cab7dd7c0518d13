seen: "forcing a folder is expected to force its files"
step: 4
file: FileSwap.java
replace: "file.force();"
with: ""
caughtBy: FileSwapCheck.powerLost
message: "Forcing a folder saves only names"
breaks: "The last value stays. A reader of the compacted log finds the last value of each key."
