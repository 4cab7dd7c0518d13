seen: "A commit is not compared with the generation"
step: 3
file: Group.java
replace: "memberGeneration >= 0 || !members.isEmpty()"
with: "members.isEmpty() && memberGeneration >= 0"
caughtBy: FencingCheck.commits
message: "another owner by now"
