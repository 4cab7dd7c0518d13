seen: "A replaced leader never answers the requests that wait"
step: 3
file: Raft.java
replace: "while (!response.isDone() && isLeader() && term() == term) {"
with: "while (!response.isDone()) {"
caughtBy: PauseCheck.wakesUp
message: "answers the requests that wait"
