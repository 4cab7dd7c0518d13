seen: "A leader that never sends its plan stays in its group"
task: expire
replace: "phase != Phase.STABLE"
with: "phase == Phase.JOINING"
message: "second meeting"
