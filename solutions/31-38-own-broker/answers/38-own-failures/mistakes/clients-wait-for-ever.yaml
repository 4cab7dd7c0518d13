seen: "A replaced leader never answers the requests that wait"
step: 3
file: Raft.java
replace: "!isLeader() || term() != proposedIn"
with: "proposedIn < 0"
caughtBy: PauseCheck.wakesUp
message: "answers the requests that wait"
