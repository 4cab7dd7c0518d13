seen: "A topic's name may have letters outside of ASCII"
step: 3
file: Topics.java
replace: "!name.matches(\"[a-zA-Z0-9._-]{1,249}\")"
with: "name.isEmpty() || !name.chars().allMatch(c -> Character.isLetterOrDigit(c) || \"._-\".indexOf(c) >= 0)"
caughtBy: CreateCheck.refused
message: "those of ASCII"
