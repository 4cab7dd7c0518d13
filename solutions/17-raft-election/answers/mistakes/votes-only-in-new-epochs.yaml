seen: "only a request with a higher epoch gets a vote, so there is none in an epoch that the broker has only heard of"
step: 1
file: Election.java
replace: |
  observeEpoch(candidateEpoch);
          if (candidateEpoch == epoch && votedId == NOBODY) {
with: |
  boolean isHigher = candidateEpoch > epoch;
          observeEpoch(candidateEpoch);
          if (isHigher) {
caughtBy: VotesCheck.late
message: "only a request that brings a higher epoch"
breaks: "Elections end. If a majority of the brokers can talk to each other, one of them soon becomes the controller."
