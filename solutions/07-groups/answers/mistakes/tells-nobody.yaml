seen: "a heartbeat is answered with NONE as long as the member and its generation are known"
step: 3
file: Fencing.java
replace: "return error == Errors.NONE && group.state() == State.PREPARING_REBALANCE ? Errors.REBALANCE_IN_PROGRESS : error;"
with: "return error;"
caughtBy: FencingCheck.told
message: "does not look at the state of the group"
breaks: "Everybody is told. After a member joins or is removed, all others are told to rejoin."
evidence: |
  m3 has joined and waits, while m1 and m2 read their old partitions. The group is in the state PreparingRebalance, and the heartbeats of
  m1 and m2 are answered as if nothing had happened.
