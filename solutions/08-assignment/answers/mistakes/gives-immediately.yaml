seen: "the wanted assignment is sent in the first rebalance, as if the others had stopped already"
step: 3
file: Handover.java
replace: |-
  partitions.stream()
              .filter(partition -> owners.getOrDefault(partition, id).equals(id)).toList()
with: "partitions"
caughtBy: HandoverCheck.waits
message: "If m3 begins now, both have two readers"
breaks: "One reader. No partition has two readers at the same time."
evidence: |
  When m3 joins, two partitions have two readers for a moment, for example m1+m3. The new reader begins before the old one knows that it must stop.
