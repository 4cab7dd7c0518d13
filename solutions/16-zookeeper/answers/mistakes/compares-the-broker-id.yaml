seen: "the node is ours if it has our id"
step: 1
file: ControllerElection.java
replace: "controller.owner() == zooKeeper.sessionId()"
with: "Nodes.brokerIdIn(controller) == brokerId"
caughtBy: ControllerElectionCheck.restarted
message: "not the session"
breaks: "Only the owner decides. A broker that has read /controller acts as the controller if and only if its session owns the node."
