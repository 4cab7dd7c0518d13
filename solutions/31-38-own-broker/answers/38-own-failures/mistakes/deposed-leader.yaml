seen: "A follower accepts entries from a leader of an older term"
step: 3
file: Raft.java
replace: "var isAccepted = message.term() == term() &&"
with: "var isAccepted = (message.term() == term() || message.kind() == Kind.APPEND) &&"
caughtBy: "--schedule cut-leader"
message: "older term"
