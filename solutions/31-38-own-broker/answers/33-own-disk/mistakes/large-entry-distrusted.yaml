seen: "A length over one megabyte is taken for garbage"
task: intact-entries
replace: "length < 0"
with: "length < 0 || length > 1024 * 1024"
message: "was cut off"
