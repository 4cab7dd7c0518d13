seen: "nobody should stop reading before the new reader can begin, so nobody ever stops"
step: 3
file: Handover.java
replace: |-
  wanted.forEach((id, partitions) -> safe.put(id, partitions.stream()
              .filter(partition -> owners.getOrDefault(partition, id).equals(id)).toList()));
with: |-
  wanted.keySet().forEach(id -> safe.put(id, new java.util.ArrayList<>()));
          wanted.forEach((id, partitions) ->
              partitions.forEach(partition -> safe.get(owners.getOrDefault(partition, id)).add(partition)));
caughtBy: HandoverCheck.givesUp
message: "m1 keeps it, and m3 waits for ever"
breaks: "Fair. If a group reads only one topic, no member has two more partitions than another after the last rebalance."
evidence: null
