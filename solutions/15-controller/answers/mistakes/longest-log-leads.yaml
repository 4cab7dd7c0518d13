seen: "the logs are compared by their length"
step: 4
file: Eligibility.java
replace: "Comparator.comparingInt(LogEnd::epoch).thenComparingLong(LogEnd::offset)"
with: "Comparator.comparingLong(LogEnd::offset)"
caughtBy: EligibilityCheck.comparing
message: "the longest log leads"
breaks: "One power cut. A broker that has crashed becomes the leader only if no other replica could have more committed records."
