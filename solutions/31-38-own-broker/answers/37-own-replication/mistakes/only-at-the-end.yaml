seen: "An excerpt fits only at the end of the journal"
task: fits
replace: "start <= size()"
with: "start == size()"
message: "may be late"
