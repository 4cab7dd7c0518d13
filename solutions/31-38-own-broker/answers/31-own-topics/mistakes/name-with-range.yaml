seen: "A dash in the pattern allows a whole range of characters"
task: validate
replace: "0-9._-]"
with: "0-9.-9_-]"
message: "code 47 isn't allowed"
