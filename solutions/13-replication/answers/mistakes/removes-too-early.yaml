seen: "propose changes the in-sync replicas immediately"
step: 1
file: InSyncReplicas.java
replace: "proposed.addAll(inSync);"
with: "this.isr = inSync;"
caughtBy: InSyncReplicasCheck.countsUntilItIsRemoved
message: "as soon as propose leaves it out"
breaks: "Committed means everywhere. Each in-sync replica has all records before the high watermark."
