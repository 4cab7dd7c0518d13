seen: "the watch only reports, and does not read again"
step: 2
file: BrokerWatch.java
replace: "this::watch,"
with: "onChange,"
caughtBy: BrokerWatchCheck.follows
message: "A watch is called only once"
breaks: "Gone means fenced. The controller fences every broker that has no ZooKeeper node, and no others."
