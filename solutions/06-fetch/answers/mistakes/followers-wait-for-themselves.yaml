seen: "a follower can read only committed records, so no new record is ever committed"
step: 2
file: FetchRole.java
replace: "case FOLLOWER -> offsets.logEndOffset();"
with: "case FOLLOWER -> offsets.highWatermark();"
caughtBy: RoleCheck.follower
message: "they would never get a new one"
breaks: "Guaranteed progress. If there are records to read, the response contains at least one complete batch, regardless of the limits."
evidence: null
