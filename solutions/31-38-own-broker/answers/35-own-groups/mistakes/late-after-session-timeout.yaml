seen: "A member has only its session timeout to join again"
task: expire
replace: "rebalanceTimeoutMs"
with: "sessionTimeoutMs"
message: "still has time"
