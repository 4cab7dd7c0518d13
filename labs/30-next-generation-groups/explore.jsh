// Lab 30, by hand. Start it with:  ./lab jshell 30 --finished --script labs/30-next-generation-groups/explore.jsh
// or open the shell with  ./lab jshell 30 --finished  and type the lines one by one.
import java.time.Duration
import org.apache.kafka.clients.consumer.Consumer

cluster(1, Map.of("group.consumer.heartbeat.interval.ms", "100"))
topic("readings", 6)

Consumer<String, String> monitor(String name) {
    var monitor = clients().consumer(Map.of("group.id", "monitors", "client.id", name, "group.protocol", "consumer",
        "auto.offset.reset", "earliest"));
    monitor.subscribe(List.of("readings"));
    return monitor;
}
List<Integer> numbers(org.apache.kafka.clients.admin.MemberAssignment assignment) {
    return assignment.topicPartitions().stream().map(each -> each.partition()).sorted().toList();
}

// Lets these monitors poll for a while, and then shows what the coordinator knows about all members.
void work(Consumer<?, ?>... monitors) throws Exception {
    for (int i = 0; i < 30; i++) {
        for (var monitor : monitors) {
            monitor.poll(Duration.ofMillis(30));
        }
    }
    var group = clients().admin().describeConsumerGroups(List.of("monitors")).all().get().get("monitors");
    System.out.println(group.groupState() + ", group epoch " + group.groupEpoch().orElseThrow());
    group.members().stream().map(member -> "  " + member.clientId() + ": epoch " + member.memberEpoch().orElseThrow()
        + ", owns " + numbers(member.assignment()) + ", target " + numbers(member.targetAssignment().orElseThrow()))
        .sorted().forEach(System.out::println);
}
var m1 = monitor("m1")
var m2 = monitor("m2")
work(m1, m2)

// m3 joins, and m2 does not poll. Before you run it: who gets the new epoch, and how many partitions does m3 get?
var m3 = monitor("m3")
work(m1, m3)

// m2 polls again, and so gives up its partition.
work(m1, m2, m3)

// m1 leaves. Does anybody have to give something up now?
m1.close()
work(m2, m3)
close()
