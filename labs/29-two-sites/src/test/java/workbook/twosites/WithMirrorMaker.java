package workbook.twosites;

import brokerfromscratch.brokers.TwoSites;
import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.SiteCluster;
import brokerfromscratch.testkit.TemporaryFolders;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteBufferDeserializer;

/** {@code lab moment 29 --mirror-maker}: the moment with Apache's MirrorMaker 2, and with brokers in processes of their own. */
final class WithMirrorMaker implements Sites, AutoCloseable {
    private final TwoSites sites;
    private final Map<String, Consumer<ByteBuffer, ByteBuffer>> syncsFrom = new LinkedHashMap<>();       // by the source site
    private final List<OffsetSync> syncs = new ArrayList<>();

    private WithMirrorMaker(TwoSites sites) {
        this.sites = sites;
    }

    public static void main(String[] arguments) throws Exception {
        var folder = Files.createTempDirectory("two-sites-");
        try (var processes = SiteCluster.twoSitesIn(folder); var sites = new WithMirrorMaker(processes)) {
            System.out.println("Starting two brokers and two MirrorMakers ...");
            processes.start();
            sites.prepare("east", "west");
            sites.prepare("west", "east");
            try (var moment = new LostSite(sites)) {
                moment.play();
            }
        } finally {
            TemporaryFolders.delete(folder);
        }
    }

    /** Creates the readings of a site, and a consumer for the syncs of their copy. MirrorMaker keeps these at the target. */
    private void prepare(String source, String target) throws Exception {
        try (var clients = Clients.of(address(source))) {
            clients.createTopic(Reading.TOPIC, KafkaUplink.PARTITIONS);
        }
        var consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", address(target), "auto.offset.reset", "earliest",
            "allow.auto.create.topics", false), new ByteBufferDeserializer(), new ByteBufferDeserializer());
        syncsFrom.put(source, consumer);
        consumer.assign(List.of(new TopicPartition("mm2-offset-syncs." + source + ".internal", 0)));
    }

    @Override
    public void work() {
        syncsFrom.forEach((source, consumer) -> consumer.poll(Duration.ofMillis(5)).forEach(record -> note(source, record)));
    }

    /** The key is a topic (16 bits of length, and the name) and a partition (32 bits). The value is the two offsets. */
    private void note(String source, ConsumerRecord<ByteBuffer, ByteBuffer> record) {
        var topic = new byte[record.key().getShort()];
        int partition = record.key().get(topic).getInt();
        if (new String(topic, StandardCharsets.UTF_8).equals(Reading.TOPIC)) {
            syncs.add(new OffsetSync(source, partition, record.value().getLong(), record.value().getLong()));
        }
    }

    @Override
    public List<OffsetSync> syncs() {
        return List.copyOf(syncs);
    }

    @Override
    public String address(String site) {
        return sites.site(site).bootstrapServers();
    }

    @Override
    public void cutLink() {
        sites.cut();
    }

    @Override
    public void killEast() throws InterruptedException {
        sites.east().kill();
    }

    @Override
    public void bringBackEast() throws IOException {
        sites.east().start();
        sites.heal();
    }

    @Override
    public void close() {
        syncsFrom.values().forEach(consumer -> consumer.close(CloseOptions.timeout(Duration.ZERO)));
    }
}
