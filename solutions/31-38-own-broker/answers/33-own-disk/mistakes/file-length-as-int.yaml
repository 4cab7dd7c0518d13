seen: "A journal of more than 2 GiB is taken for an empty one"
task: intact-entries
replace: "place.end() > file.length()"
with: "place.end() > (int) file.length()"
message: "has 3000000000 bytes"
