seen: "read_committed consumers could read to the end of the log (nisshi, pull request 689)"
step: 2
file: FetchRole.java
replace: "case CONSUMER_COMMITTED -> offsets.lastStableOffset();"
with: "case CONSUMER_COMMITTED -> offsets.highWatermark();"
caughtBy: RoleCheck.transactions
message: "are still open, and may be aborted"
breaks: "Only committed records. A consumer reads only records that cannot disappear."
evidence: null
