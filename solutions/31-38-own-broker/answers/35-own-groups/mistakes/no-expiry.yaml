seen: "A silent member stays in its group"
step: 2
file: Group.java
replace: "(isSilent || isLate)"
with: "isLate"
caughtBy: SilenceCheck.expires
message: "silent for its session timeout"
