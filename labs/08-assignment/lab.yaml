lab: "08"
name: assignment
title: Assignment
packageName: minibroker.assignment
minutes: 110
learn: divide a topic's partitions among its readers, and pause as few as possible when another reader joins
moment: A third consumer joins a group while another one is busy. With your ranges, six partitions stand still. With your cooperative strategy, only two do.

steps:
  - number: 1
    title: Divide partitions into ranges
    kind: core
    minutes: 30
    file: RangeAssignment.java
    yours: true
    member: assign
    hints:
      - level: question
        text: |
          A topic has 8 partitions and 3 readers. How many partitions does each of them get? And how do you compute this from 8 and 3?
      - level: idea
        text: |
          First, put an empty list into the map for each member. Then, for each topic, sort the ids of the members that subscribe
          to it, and hand out consecutive partitions to one member after another. Each gets count / size partitions, and the first
          count % size members get one extra.
      - level: code
        text: |
          var readers = members.stream().filter(member -> member.subscribesTo(topic)).map(Member::id).sorted().toList();
          int partition = 0;
          for (int i = 0; i < readers.size(); i++) {
              int end = partition + count / readers.size() + (i < count % readers.size() ? 1 : 0);
              // the partitions from here to end are for readers.get(i)
          }

  - number: 2
    title: Move few partitions
    kind: core
    minutes: 30
    file: StickyAssignment.java
    member: assign
    hints:
      - level: question
        text: |
          m1 has partitions 0 to 2, m2 has 3 to 5, and m3 is new. Which partitions must move? What tells you that you are done?
      - level: idea
        text: |
          Use three loops. The first gives each member what it already owns. The second gives each unassigned partition to the
          member with the fewest. The third keeps moving partitions to the member with the fewest, as long as it finds one whose
          reader has at least two more than that member.
      - level: code
        text: |
          To find the next move, go over all partitions and keep the one with the largest difference:

          int difference = readers.count(readers.of(partition)) - readers.count(readers.withFewest(partition.topic()));

          If the largest difference is 1 or less, the division is fair. Otherwise, give this partition to the member with the fewest, and
          begin again.

  - number: 3
    title: Give a partition away in two rebalances
    kind: core
    minutes: 20
    file: Handover.java
    member: safeNow
    without: [2]
    hints:
      - level: question
        text: |
          Partition 2 is meant for m3, but m1 is still reading it. Whose list is it in after the first rebalance? What if m1 has
          left the group?
      - level: idea
        text: |
          Go through the lists in the desired assignment, and keep a partition only if this member already owns it or nobody does.
          Leave the other partitions out of every list for this round.
      - level: code
        text: |
          var owners = new HashMap<TopicPartition, String>();
          members.forEach(member -> member.owned().forEach(partition -> owners.put(partition, member.id())));

          Now a partition is safe for the member `id` if owners.getOrDefault(partition, id).equals(id).

breaks:
  main: minibroker.assignment.ItBreaks
  mistake: null
