seen: "The others are not told about a removed member"
task: expire
replace: "leave(member.id)"
with: "members.remove(member.id)"
message: "new owner"
