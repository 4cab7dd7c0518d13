seen: "only the last proposal is kept"
step: 1
file: InSyncReplicas.java
replace: "        proposed.addAll(inSync);\n"
with: "        proposed.clear();\n        proposed.addAll(inSync);\n"
caughtBy: InSyncReplicasCheck.twoProposals
message: "only the last proposal counts"
breaks: "Committed means everywhere. Each in-sync replica has all records before the high watermark."
