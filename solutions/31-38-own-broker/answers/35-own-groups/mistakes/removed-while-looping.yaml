seen: "The loop runs over the map that it changes"
task: expire
replace: "List.copyOf(members.values())"
with: "members.values()"
message: "ConcurrentModificationException"
