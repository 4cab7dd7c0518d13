seen: "Exactly minBytes is too little"
task: is-enough
replace: ">= minBytes"
with: "> minBytes"
message: "has what it asked for"
