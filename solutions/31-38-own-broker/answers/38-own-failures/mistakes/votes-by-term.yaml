seen: "A voter compares only the last terms"
task: is-newer
replace: "size() > otherEnd.start()"
with: "false"
message: "The voter's last entry may be committed"
