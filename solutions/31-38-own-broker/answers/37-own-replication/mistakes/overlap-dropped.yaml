seen: "A follower ignores an excerpt whose first entry it has"
task: store
replace: "int index = size()"
with: "int index = excerpt.start() < size() ? excerpt.end() : size()"
message: "but not the other two"
