seen: "a removed member with an old generation is told that its generation is old, and joins again with an id that is unknown"
step: 3
file: Fencing.java
replace: |
  if (!group.members().containsKey(memberId)) {
              return Errors.UNKNOWN_MEMBER_ID;
          }
          return generation == group.generation() ? Errors.NONE : Errors.ILLEGAL_GENERATION;
with: |
  if (generation != group.generation()) {
              return Errors.ILLEGAL_GENERATION;
          }
          return group.members().containsKey(memberId) ? Errors.NONE : Errors.UNKNOWN_MEMBER_ID;
caughtBy: FencingCheck.unknown
message: "the generation is compared first"
breaks: "Old requests change nothing. A request from an old generation is rejected."
