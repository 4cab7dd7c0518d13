seen: "the state epoch is taken for a number that grows"
step: 3
file: WriteFencing.java
replace: "written.stateEpoch() == stored.stateEpoch()"
with: "written.stateEpoch() >= stored.stateEpoch()"
caughtBy: WriteFencingCheck.afterAReset
message: "it is a random number"
breaks: "The window moves. It begins at the first unfinished record, and no record beyond its end is delivered."
