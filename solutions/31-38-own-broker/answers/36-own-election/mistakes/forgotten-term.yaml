seen: "The term is not read at the start"
step: 3
file: Election.java
replace: "if (Files.exists(file)) {"
with: "if (Files.isDirectory(file)) {"
caughtBy: NewLeaderCheck.replaced
message: "vote"
