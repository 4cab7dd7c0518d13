seen: "a proposed follower counts only after the controller has agreed"
step: 1
file: InSyncReplicas.java
replace: "        proposed.addAll(inSync);\n"
with: ""
caughtBy: InSyncReplicasCheck.countsFromTheProposal
message: "only proposed does not count yet"
breaks: "Committed means everywhere. Each in-sync replica has all records before the high watermark."
