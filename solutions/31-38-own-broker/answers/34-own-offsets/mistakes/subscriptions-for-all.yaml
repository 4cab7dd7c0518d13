seen: "Each member gets all subscriptions"
task: begin-generation
replace: "leader().response.setMembers("
with: "for (var member : members.values()) member.response.setMembers("
message: "Only the leader"
