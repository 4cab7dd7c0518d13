seen: "each topic begins with another member, so that the first one does not always get more"
step: 1
file: RangeAssignment.java
replace: |-
  var readers = members.stream().filter(member -> member.subscribesTo(topic)).map(Member::id).sorted().toList();
with: |-
  var readers = new ArrayList<>(members.stream().filter(member -> member.subscribesTo(topic)).map(Member::id).sorted().toList());
              java.util.Collections.rotate(readers, assignment.values().stream().mapToInt(List::size).sum());
caughtBy: RangeCheck.together
message: "Begin with the first member for each topic"
breaks: "Together. With RangeAssignment, partitions with the same number have the same reader, provided their topics have the same number of partitions and the same subscribers."
evidence: null
