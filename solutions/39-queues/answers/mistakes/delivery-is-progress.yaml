seen: "a delivery that has only begun counts as progress"
step: 3
file: WriteFencing.java
replace: "case ACQUIRED -> range.deliveries() - 1"
with: "case ACQUIRED -> range.deliveries()"
caughtBy: WriteFencingCheck.acceptsTakenBack
message: "counts as progress before it has ended"
breaks: "Every job gets its attempts. A job that keeps failing is delivered exactly as many times as the limit allows."
