seen: "The rebalance timeout also applies to a stable group"
task: expire
replace: "phase != Phase.STABLE"
with: "true"
message: "nobody is waiting"
