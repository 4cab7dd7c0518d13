seen: "the old list is used until the new one arrives"
step: 2
file: BrokerWatch.java
replace: "alive = null;"
with: ""
caughtBy: BrokerWatchCheck.outdated
message: "the old list is used"
breaks: "Gone means fenced. The controller fences every broker that has no ZooKeeper node, and no others."
