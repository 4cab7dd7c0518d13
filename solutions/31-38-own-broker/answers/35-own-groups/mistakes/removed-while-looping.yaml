seen: "The loop runs over the map that it changes"
task: expire
replace: "expired.add(member.id)"
with: "leave(member.id)"
message: "ConcurrentModificationException"
