seen: "A leader without a majority stays the leader"
step: 3
file: Election.java
replace: "SUPPORT_LASTS_MS = 3_000"
with: "SUPPORT_LASTS_MS = Long.MAX_VALUE"
caughtBy: NewLeaderCheck.minority
message: "A leader gives up"
