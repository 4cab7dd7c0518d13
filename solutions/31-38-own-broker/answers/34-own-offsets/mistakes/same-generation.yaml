seen: "A JoinGroup does not raise the generation"
step: 2
file: Group.java
replace: "generation++;"
with: ""
caughtBy: JoinCheck.alone
message: "the generation"
