seen: "SyncGroup is answered before the plan is there"
step: 1
file: Group.java
replace: "waitWhile(member, () -> phase == Phase.SYNCING && generation == asked.generationId());"
with: "if (phase == Phase.SYNCING) {\n            return member.assignment;\n        }"
caughtBy: RebalanceCheck.twoRounds
message: "must wait for it"
