seen: "a follower can read only committed records, so no new record is ever committed"
step: 2
file: FetchRole.java
replace: "case FOLLOWER -> offsets.logEndOffset();"
with: "case FOLLOWER -> offsets.highWatermark();"
caughtBy: RoleCheck.follower
message: "they would never get a new one"
breaks: "Always progress. If there are records to read, a response has at least one complete batch, whatever the limits are."
evidence: null
