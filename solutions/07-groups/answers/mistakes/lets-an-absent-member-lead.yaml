seen: "the first member of the map is the leader, although it has not joined again and sends no assignments"
step: 1
file: ClassicGroup.java
replace: "leader = waiting.contains(leader) ? leader : waiting.iterator().next();"
with: "leader = members.keySet().iterator().next();"
caughtBy: GenerationCheck.leaderHasJoined
message: "A leader that has not joined will not send assignments"
breaks: "Nobody waits for a dead member. When a member is removed, the others continue without it."
