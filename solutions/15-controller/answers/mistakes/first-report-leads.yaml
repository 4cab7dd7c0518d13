seen: "the best of the logs that are known so far leads"
step: 4
file: Eligibility.java
replace: " && logEnds.keySet().containsAll(candidates.lastKnown())) {"
with: ") {"
caughtBy: EligibilityCheck.comparing
message: "before all of them are known"
breaks: "One power cut. A broker that has crashed becomes the leader only if no other replica could have more committed records."
