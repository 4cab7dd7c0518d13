seen: "An entry of term 0 is taken for garbage"
task: intact-entries
replace: "length < 0"
with: "length < 0 || place.term() < 1"
message: "was cut off"
