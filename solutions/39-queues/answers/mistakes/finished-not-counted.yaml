seen: "a finished record does not count as progress"
step: 3
file: WriteFencing.java
replace: "case ACKNOWLEDGED, ARCHIVED -> FINISHED;"
with: "case ACKNOWLEDGED, ARCHIVED -> 0;"
caughtBy: WriteFencingCheck.sameStart
message: "a finished record does not count as progress"
breaks: "Finished is final. A record whose acceptance was confirmed is never delivered again."
