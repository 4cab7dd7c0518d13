seen: "A forgotten retry is stored again"
task: require-next
replace: "!= next"
with: "> next"
message: "there twice"
