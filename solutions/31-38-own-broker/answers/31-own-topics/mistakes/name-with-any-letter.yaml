seen: "A topic's name may have letters outside of ASCII"
task: validate
replace: "a-zA-Z"
with: "\\\\p{L}"
message: "every file system"
