package brokerfromscratch.lab.demo;

import brokerfromscratch.lab.LabException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsConfig;
import wordcount.WordCountApplication;
import wordcount.WordCountTopology;

/** The demo's Kafka Streams application, while it runs. */
public interface WordCountRun extends AutoCloseable {
    int START_SECONDS = 60;

    /** Starts the word count, and returns when it has its partitions, because the broker must be killed while it counts. */
    interface Starter {
        WordCountRun start(String bootstrapServers, Path stateFolder) throws IOException, InterruptedException;
    }

    /** Returns why it no longer counts, or nothing while it does. */
    Optional<String> whyStopped();

    @Override
    void close();

    /** Starts the topology that is on the class path of this process. */
    static WordCountRun inThisProcess(String bootstrapServers, Path stateFolder) throws InterruptedException {
        var settings = WordCountApplication.settings(bootstrapServers, stateFolder);
        settings.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);
        settings.put(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, 60_000);    // on a busy computer, a restart can take over 10 s
        settings.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, Demo.FETCH_MAX_WAIT_MS);
        settings.put(StreamsConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG, 200);   // the broker is usually back within a second
        settings.put(ProducerConfig.RETRY_BACKOFF_MAX_MS_CONFIG, 200);
        var streams = new KafkaStreams(WordCountTopology.create(), settings);
        var running = new CountDownLatch(1);
        streams.setStateListener((state, before) -> {
            if (state == KafkaStreams.State.RUNNING) {
                running.countDown();
            }
        });
        streams.start();
        if (!running.await(START_SECONDS, TimeUnit.SECONDS)) {
            streams.close();
            throw new LabException("the word count did not start within %d s; its state is %s"
                .formatted(START_SECONDS, streams.state()));
        }
        return new WordCountRun() {
            @Override
            public Optional<String> whyStopped() {
                var state = streams.state();
                return state.isRunningOrRebalancing() ? Optional.empty() : Optional.of("its state is " + state);
            }

            @Override
            public void close() {
                streams.close();
            }
        };
    }
}
