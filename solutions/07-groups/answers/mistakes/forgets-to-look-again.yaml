seen: "a member is removed while the others wait for it, and nobody asks again whether all have joined"
step: 1
file: ClassicGroup.java
replace: |
  waiting.remove(memberId);
          var answers = prepareRebalance();
          answers.putAll(beginGenerationIfAllJoined());
          return answers;
with: |
  waiting.remove(memberId);
          return prepareRebalance();
caughtBy: GenerationCheck.removed
message: "remove must check, too"
breaks: "Nobody waits for a dead member. When a member is removed, the others continue without it."
evidence: |
  After m1 was killed, the others join, but they are not answered: the group stays in the state PreparingRebalance, although m1 is
  no longer one of its members.
