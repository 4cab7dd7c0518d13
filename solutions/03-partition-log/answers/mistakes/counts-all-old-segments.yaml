seen: "all segments that are too old are counted, also those after one that stays"
step: 2
file: Retention.java
replace: |-
  for (int i = 0; i < segments.size(); i++) {
              var segment = segments.get(i);
              restBytes -= segment.sizeBytes();
              var isCommitted = segment.nextOffset() <= offsets.highWatermark();
              if (!isCommitted || !(isTooOld(segment, settings, nowMs) || isEnough(restBytes, settings))) {
                  return i;
              }
          }
          return segments.size();
with: |-
  int count = 0;
          for (int i = 0; i < segments.size(); i++) {
              var segment = segments.get(i);
              restBytes -= segment.sizeBytes();
              var isCommitted = segment.nextOffset() <= offsets.highWatermark();
              if (isCommitted && (isTooOld(segment, settings, nowMs) || isEnough(restBytes, settings))) {
                  count++;
              }
          }
          return count;
caughtBy: RetentionCheck.onlyFromTheFront
message: "The second segment stays, so the ones after it stay, too"
breaks: "Oldest first. Only the oldest segments are deleted, and always in full."
evidence: null
