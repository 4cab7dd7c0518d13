lab: "08"
name: assignment
title: Assignment
packageName: minibroker.assignment
minutes: 110
learn: divide the partitions of a topic among its readers, and let few of them stop when one more joins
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
          First, put an empty list for each member into the map. Then, for each topic: sort the ids of the members that subscribe to it, and
          count partitions upwards while you go from member to member. Each gets count / size, and the first count % size members get one
          more.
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
          Three loops. The first gives each member what it owns. The second gives partitions without a reader to the member with the fewest.
          The third looks for a partition whose reader has at least two more than the member with the fewest, and moves it, until there is
          none.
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
          Partition 2 is meant for m3, but m1 is still reading it. Whose list is it in after the first rebalance? And if m1 has left the group?
      - level: idea
        text: |
          Go over the wanted lists, and keep a partition if this member owns it, or if nobody does. All others are in no list this time.
      - level: code
        text: |
          var owners = new HashMap<TopicPartition, String>();
          members.forEach(member -> member.owned().forEach(partition -> owners.put(partition, member.id())));

          Now a partition is safe for the member `id` if owners.getOrDefault(partition, id).equals(id).

breaks:
  main: minibroker.assignment.ItBreaks
  mistake: null
