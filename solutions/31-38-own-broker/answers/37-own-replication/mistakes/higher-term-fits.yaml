seen: "An entry with a higher term counts as the same entry"
task: fits
replace: "== excerpt.termBefore()"
with: ">= excerpt.termBefore()"
message: "A higher term doesn't help"
