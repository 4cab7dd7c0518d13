package brokerfromscratch.incidents.scene;

import brokerfromscratch.brokers.metrics.Samples;
import brokerfromscratch.brokers.metrics.Samples.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;

/**
 * The metrics of one moment, with the names that a Prometheus would have for them.
 *
 * @param brokers      by the name of the broker; one that does not answer has no samples
 * @param applications the lag of their groups, and the metrics of their Kafka clients
 */
public record Measurements(SortedMap<String, Samples> brokers, Samples applications) {
    public static final String LAG = "kafka_consumergroup_lag";

    public static Measurements of(Scene scene) throws InterruptedException {
        var brokers = new TreeMap<String, Samples>();
        var applications = new ArrayList<Sample>();
        for (var subscriber : scene.subscribers()) {
            applications.addAll(scene.hasQuorum() ? lag(scene, subscriber) : List.of());
        }
        for (var service : scene.services()) {
            if (service instanceof BrokerService broker) {
                brokers.put(broker.name(), broker.metrics(scene.exporter()));
            } else if (service instanceof Application application) {
                applications.addAll(application.metrics());
            } else if (service instanceof SecondSite site) {
                applications.addAll(site.lag());
            }
        }
        return new Measurements(brokers, new Samples(applications));
    }

    private static List<Sample> lag(Scene scene, Subscriber subscriber) throws InterruptedException {
        try {
            return Lag.of(scene.admin(), subscriber).partitions().entrySet().stream().map(each -> new Sample(LAG,
                "consumergroup=" + subscriber.group() + ",partition=" + each.getKey(), each.getValue().lag())).toList();
        } catch (ExecutionException noSuchTopicOrGroup) {
            return List.of();
        }
    }

    public Samples all() {
        return brokers.values().stream().reduce(applications, Samples::and);
    }
}
