seen: "A follower keeps entries that its leader does not have"
step: 2
file: Replication.java
replace: "journal.truncate(index);"
with: ""
caughtBy: StaleNodeCheck.diverged
message: "removes its own"
