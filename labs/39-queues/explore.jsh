// Lab 39, by hand. Start it with:  ./lab jshell 39 --finished --script labs/39-queues/explore.jsh
// or open the shell with  ./lab jshell 39 --finished  and type the lines one by one.
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec

cluster(1, Map.of("group.share.delivery.count.limit", "3"))
topic("calls", 1)

// A new share group begins at the end of the log. That is a setting of the group, not of its members.
var earliest = new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET)
var group = new ConfigResource(ConfigResource.Type.GROUP, "callers")
clients().admin().incrementalAlterConfigs(Map.of(group, List.of(earliest))).all().get()
var producer = clients().producer()
for (var job : List.of("a", "b", "c", "d", "e")) producer.send(new ProducerRecord<>("calls", job)).get();

ShareConsumer<String, String> worker() {
    var worker = new KafkaShareConsumer<>(Map.of("bootstrap.servers", cluster().bootstrapServers(), "group.id", "callers",
        "share.acknowledgement.mode", "explicit", "share.acquire.mode", "record_limit", "max.poll.records", 1),
        new StringDeserializer(), new StringDeserializer());
    worker.subscribe(List.of("calls"));
    return worker;
}
ConsumerRecord<String, String> take(ShareConsumer<String, String> worker) {
    var job = worker.poll(Duration.ofSeconds(60)).iterator().next();
    System.out.println("job " + job.value() + " at offset " + job.offset() + ", delivery " + job.deliveryCount().orElseThrow());
    return job;
}
void finish(ShareConsumer<String, String> worker, ConsumerRecord<String, String> job, AcknowledgeType how) throws Exception {
    worker.acknowledge(job, how);
    worker.commitSync();
    clients().admin().listShareGroupOffsets(Map.of("callers", new ListShareGroupOffsetsSpec())).partitionsToOffsetInfo("callers")
        .get().values().forEach(at -> System.out.println("start offset " + at.startOffset() + ", lag " + at.lag().orElseThrow()));
}

// ann keeps her job, and bob accepts the next one. Before you run it: where is the start offset, and what is the lag?
var ann = worker()
var bob = worker()
var slow = take(ann)
finish(bob, take(bob), AcknowledgeType.ACCEPT)

// bob releases whatever he gets, until three jobs have had their three deliveries. In which order do they come?
for (int i = 0; i < 9; i++) finish(bob, take(bob), AcknowledgeType.RELEASE);

// ann is done. How far does the start offset move?
finish(ann, slow, AcknowledgeType.ACCEPT)
ann.close()
bob.close()
close()
