seen: "The leader counts its guesses as copies"
task: on-accepted
replace: "matching.values()"
with: "next.values()"
message: "As far as the leader knows"
