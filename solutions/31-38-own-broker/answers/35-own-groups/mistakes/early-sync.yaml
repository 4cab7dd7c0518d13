seen: "SyncGroup is answered before the plan is there"
step: 1
file: Group.java
replace: "        waitWhile(member, () -> phase == Phase.SYNCING && generation == request.generationId());\n"
with: "        if (member.assignment == null) {\n            return new byte[0];\n        }\n"
caughtBy: RebalanceCheck.twoRounds
message: "must wait for it"
