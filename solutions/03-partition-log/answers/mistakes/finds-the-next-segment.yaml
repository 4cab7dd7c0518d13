seen: "the search returns the first segment that does not begin before the offset"
step: 1
file: SegmentList.java
replace: |-
  for (int i = segments.size() - 1; i > 0; i--) {          // most consumers read near the end
              if (segments.get(i).baseOffset() <= offset) {
                  return i;
              }
          }
          return 0;
with: |-
  for (int i = 0; i < segments.size(); i++) {
              if (segments.get(i).baseOffset() >= offset) {
                  return i;
              }
          }
          return segments.size() - 1;
caughtBy: SegmentListCheck.finds
message: "the consumer never gets the records in between"
breaks: "One log. Each segment begins where the one before it ends, so a consumer that keeps reading misses nothing."
evidence: |
  history begins at offset 25 and ends at 30, but a consumer gets only three records. The first two are in the file 24, and the consumer gets the records of the next file instead. (The
  console consumer prints offsets with --property print.offset=true.)
