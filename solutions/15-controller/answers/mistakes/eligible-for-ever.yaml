seen: "a replica that leaves had all records at that moment, so it stays eligible"
step: 4
file: Eligibility.java
replace: "if (isr.size() >= minInSyncReplicas) {"
with: "if (isr.size() == now.replicas().size()) {"
caughtBy: EligibilityCheck.leaving
message: "although enough others go on without it"
breaks: "One power cut. A broker that has crashed becomes the leader only if no other replica could have more committed records."
