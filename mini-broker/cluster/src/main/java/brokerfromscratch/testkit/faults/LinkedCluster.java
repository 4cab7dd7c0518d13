package brokerfromscratch.testkit.faults;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.ClusterPlan;
import brokerfromscratch.brokers.Link;
import brokerfromscratch.brokers.Listener;
import brokerfromscratch.brokers.admin.DirectRequests;
import brokerfromscratch.brokers.admin.Groups;
import brokerfromscratch.brokers.admin.Topics;
import brokerfromscratch.testkit.Cluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import minibroker.testing.Fault;
import minibroker.testing.NextRequests;
import minibroker.testing.StoredRecord;
import minibroker.testing.TestCluster;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A cluster with a link in front of each broker, on which rules and observers see the requests of clients. The brokers advertise
 * the ports of the links, so a client never finds a way around them. It is closed at the latest when the JVM ends.
 * Any thread may call it.
 */
public final class LinkedCluster implements Cluster, TestCluster {
    /** The requests between brokers that {@link #observeElections} shows. */
    public static final Set<ApiKeys> ELECTION = Set.of(ApiKeys.VOTE, ApiKeys.BEGIN_QUORUM_EPOCH);

    private static final List<Listener> BETWEEN_BROKERS = List.of(Listener.QUORUM, Listener.BROKERS);

    private final BrokerCluster brokers;
    private final Cuts cuts = new Cuts();
    private final Access access;
    private final ToIntFunction<ApiKeys> highestVersion;
    private final TopicNames topicNames = new TopicNames(this);
    private final List<Observer> observers = new CopyOnWriteArrayList<>();
    private final List<Observer> electionObservers = new CopyOnWriteArrayList<>();
    private final Set<Integer> paused = ConcurrentHashMap.newKeySet();
    private final Set<Integer> down = ConcurrentHashMap.newKeySet();
    private final Thread atExit = new Thread(this::end, "close a cluster");
    private final TestBookkeeping tests = new TestBookkeeping(this);
    private volatile boolean isForTests;
    private volatile boolean isClosed;

    private LinkedCluster(ClusterPlan plan, int port, boolean isInThisJvm, Access access) {
        this.access = access;
        this.highestVersion = ApiKeys::latestVersion;
        var names = isInThisJvm ? null : topicNames;
        plan.link(Listener.CLIENTS, id -> new RuleTap(id, tests.rules(), observers, access.tls(), names))
            .withMovingPorts().at(IntStream.rangeClosed(1, plan.size())
                .flatMap(id -> IntStream.of(0, BrokerCluster.port(port, id))).boxed().toList());
        if (isInThisJvm && plan.size() > 1) {
            BETWEEN_BROKERS.forEach(listener ->
                plan.link(listener, id -> new PeerTap(id, sender -> cuts.isBetween(sender, id), electionObservers)));
        } else if (access.hasLogins()) {
            plan.link(Listener.BROKERS);
        }
        brokers = plan.start();
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    private LinkedCluster(ClusterPlan plan, ToIntFunction<ApiKeys> highestVersion) {
        this.access = Access.open();
        this.highestVersion = highestVersion;
        brokers = plan.link(Listener.CLIENTS, id -> new RuleTap(id, tests.rules(), observers, access.tls(), null))
            .startWithoutRequests();
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /**
     * Starts one mini-broker or three in this JVM, with these settings of server.properties.
     *
     * @param port that of the first broker; the others add 100 and 200. With 0, all get free ports
     */
    public static LinkedCluster inThisJvm(int count, int port, Map<String, String> settings) {
        return new LinkedCluster(ClusterPlan.threads(count).with(settings), port, true, Access.open());
    }

    /** The same with TLS or logins. The last three parameters are those of {@code WithCluster}. */
    public static LinkedCluster secured(int count, int port, Map<String, String> settings, String protocol, List<String> users,
            List<String> acls) {
        var access = new Access(protocol, users, acls, settings);
        var cluster = new LinkedCluster(access.applyTo(ClusterPlan.threads(count)), port, true, access);
        try {
            cluster.topics().awaitAllBrokers();
            access.begin(cluster.direct());
            return cluster;
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    /** Starts other nodes. They reach each other directly, so {@link #cut} is not possible. */
    public static LinkedCluster start(ClusterPlan plan, int port) {
        return new LinkedCluster(plan, port, false, Access.open());
    }

    /** The same for a learner's own program, which may offer only old versions of a request; see {@link DirectRequests}. */
    public static LinkedCluster ofOwnBroker(ClusterPlan plan, ToIntFunction<ApiKeys> highestVersion) {
        return new LinkedCluster(plan, highestVersion);
    }

    /** Returns a way to ask the brokers that no rule and no observer sees. */
    public DirectRequests direct() {
        return new DirectRequests(cuts.bestConnectedFirst(brokerIds()), this::portForDirectRequests, access.loginOfNodes(),
            highestVersion);
    }

    private Topics topics() {
        return new Topics(direct());
    }

    /** The listener for clients may lack the mechanism with which the nodes log in. */
    private int portForDirectRequests(int id) {
        if (!isWorking(id) || cuts.leavesBehind(id, brokerIds().stream().filter(this::isWorking).toList())) {
            return 0;
        }
        return access.hasLogins() ? brokers.links(Listener.BROKERS).get(id - 1).port() : brokers.node(id).port();
    }

    /** Returns "down", "paused" or "cut off" if the other brokers have to do without this one. */
    public Optional<String> faultOf(int brokerId) {
        if (!isWorking(brokerId)) {
            return Optional.of(paused.contains(brokerId) ? "paused" : "down");
        }
        var working = brokerIds().stream().filter(this::isWorking).toList();
        return cuts.leavesBehind(brokerId, working) ? Optional.of("cut off") : Optional.empty();
    }

    public boolean isCut(int oneBrokerId, int otherBrokerId) {
        return cuts.isBetween(oneBrokerId, otherBrokerId);
    }

    private boolean isWorking(int brokerId) {
        return brokers.node(brokerId).isRunning() && !paused.contains(brokerId);
    }

    @Override
    public String bootstrapServers() {
        return brokers.bootstrapServers();
    }

    @Override
    public List<Integer> brokerIds() {
        return brokers.brokerIds();
    }

    @Override
    public Path dataOf(int brokerId) {
        return brokers.dataOf(existing(brokerId));
    }

    @Override
    public synchronized Map<String, Map<String, Number>> metrics(int brokerId) {
        return isWorking(existing(brokerId)) ? brokers.metrics(brokerId) : Map.of();
    }

    // ---- settings for clients ----

    @Override
    public Map<String, Object> clientSettings() {
        return withAddress(access.settings(access.firstUser()));
    }

    @Override
    public Map<String, Object> clientSettings(String user) {
        return withAddress(access.settings(access.existing(user)));
    }

    @Override
    public Map<String, Object> adminSettings() {
        return withAddress(access.settings(Access.ADMIN));
    }

    @Override
    public Map<String, Object> streamsSettings(String applicationId) {
        var settings = clientSettings();
        settings.putAll(Map.of("application.id", applicationId, "state.dir", brokers.folder().resolve("streams").toString()));
        return settings;
    }

    private Map<String, Object> withAddress(Map<String, String> settings) {
        var all = new TreeMap<String, Object>(settings);
        all.put("bootstrap.servers", bootstrapServers());
        return all;
    }

    @Override
    public Path authority() {
        return access.tls().orElseThrow(() -> new IllegalStateException("this cluster has no TLS")).authority();
    }

    // ---- topics and groups ----

    @Override
    public void createTopic(String name, int partitions, Map<String, String> settings) {
        topics().create(name, partitions, settings);
    }

    @Override
    public int leader(String topic, int partition) {
        return topics().leader(topic, partition);
    }

    @Override
    public void moveLeader(String topic, int partition, int brokerId) {
        if (portForDirectRequests(existing(brokerId)) == 0) {
            throw new IllegalStateException("broker " + brokerId + " cannot lead, because it is down, paused or cut off");
        }
        topics().moveLeader(topic, partition, brokerId);
    }

    @Override
    public int coordinator(String group) {
        return new Groups(direct()).coordinator(group);
    }

    @Override
    public List<String> awaitRecords(String topic, int count, Duration timeout) {
        return new ArrayList<>(new Waits(direct(), timeout).records(topic, count, LogEnds.NONE).stream()
            .map(StoredRecord::valueText).toList());
    }

    @Override
    public List<StoredRecord> awaitNewRecords(String topic, int count, Duration timeout) {
        return new Waits(direct(), timeout).records(topic, count, tests.beginning());
    }

    @Override
    public void awaitNoLag(String group, Duration timeout) {
        new Waits(direct(), timeout).noLag(group);
    }

    TopicNames topicNames() {
        return topicNames;
    }

    // ---- logins ----

    @Override
    public synchronized void allow(String acl) {
        access.allow(direct(), acl);
    }

    @Override
    public synchronized void deny(String acl) {
        tests.needsRepair();
        access.deny(direct(), acl);
    }

    @Override
    public synchronized void changePassword(String user, String password) {
        tests.needsRepair();
        access.changePassword(direct(), user, password);
        restartOneByOne();
    }

    /** A broker reads the passwords of PLAIN only at its start. */
    private void restartOneByOne() {
        brokerIds().stream().filter(id -> !down.contains(id)).toList().forEach(this::restart);
    }

    // ---- faults of brokers ----

    @Override
    public synchronized void kill(int brokerId) {
        brokers.kill(existing(brokerId));
        ended(brokerId);
    }

    @Override
    public synchronized void stop(int brokerId) {
        brokers.stop(existing(brokerId));
        ended(brokerId);
    }

    /** Counts a broker as down if an exception has stopped it. Returns false if it runs, for example after a restart. */
    public synchronized boolean noticeFailure(int brokerId) {
        if (isClosed || !brokerIds().contains(brokerId)) {
            return false;
        }
        if (brokers.node(brokerId).hasFailed()) {
            kill(brokerId);
        }
        return down.contains(brokerId);
    }

    private void ended(int brokerId) {
        down.add(brokerId);
        paused.remove(brokerId);
        tests.needsRepair();
    }

    @Override
    public synchronized void restart(int brokerId) {
        ended(existing(brokerId));
        brokers.stop(brokerId);
        brokers.launch(brokerId);
        brokerIds().stream().filter(this::canBecomeReady).forEach(brokers::awaitReady);
        down.remove(brokerId);
    }

    private boolean canBecomeReady(int brokerId) {
        return isWorking(brokerId) && !cuts.touches(brokerId)
            && brokerIds().stream().filter(this::isWorking).count() > brokerIds().size() / 2;
    }

    @Override
    public synchronized void pause(int brokerId) {
        if (down.contains(existing(brokerId))) {
            throw new IllegalStateException("broker " + brokerId + " cannot be paused, because it is down");
        }
        if (!paused.contains(brokerId)) {
            brokers.pause(brokerId);
            paused.add(brokerId);
            tests.needsRepair();
        }
    }

    @Override
    public synchronized void resume(int brokerId) {
        if (paused.remove(existing(brokerId))) {
            brokers.node(brokerId).resume();
        }
    }

    @Override
    public synchronized void cut(int oneBrokerId, int otherBrokerId) {
        if (existing(oneBrokerId) == existing(otherBrokerId)) {
            throw new IllegalArgumentException("a cut is between two different brokers");
        }
        if (brokers.links(Listener.QUORUM).isEmpty()) {
            throw new UnsupportedOperationException("this cluster's network cannot be cut");
        }
        cuts.add(oneBrokerId, otherBrokerId);
        tests.needsRepair();
    }

    @Override
    public synchronized void heal() {
        cuts.clear();
        BETWEEN_BROKERS.forEach(listener -> brokers.links(listener).forEach(Link::heal));
    }

    @Override
    public void repair() {
        tests.repair();
    }

    synchronized void repairBrokers() {
        heal();
        paused.forEach(this::resume);
        down.forEach(this::restart);
        if (access.repair(direct())) {
            restartOneByOne();
        }
        if (brokers.isReplicated()) {
            topics().awaitAllBrokers();
        }
    }

    // ---- tests ----

    @Override
    public void beginTest() {
        tests.begin();
    }

    @Override
    public void endTest() {
        TestBookkeeping.requireNone(finishTest(true));
    }

    /**
     * Ends the faults of a test, on whose thread it must be called. Tests that run beside it keep their rules, and the brokers
     * are repaired by the last test that has broken any.
     *
     * @param isAlone true if no other test runs; then all faults end, whichever thread has made them
     * @return an explanation of each of its rules that should have matched, and never has
     */
    public List<String> finishTest(boolean isAlone) {
        return tests.finish(isAlone);
    }

    /** Does the same for the rules alone. */
    public List<String> endRules(boolean isAlone) {
        return tests.endRules(isAlone);
    }

    /** Lets {@link #close} fail for a rule that has never matched. In JShell, such a rule is no mistake. */
    public LinkedCluster forTests() {
        isForTests = true;
        return this;
    }

    // ---- faults of requests ----

    @Override
    public NextRequests next(int count, String kind) {
        return Selection.of(this, count, kind);
    }

    Fault add(Rule rule) {
        tests.add(rule);
        return rule;
    }

    /** Shows the requests of all clients to an observer, until the returned action is run. */
    public Runnable observe(Observer observer) {
        observers.add(observer);
        return () -> observers.remove(observer);
    }

    /** Does the same for the requests that elect a controller. It sees them only between brokers in this JVM. */
    public Runnable observeElections(Observer observer) {
        electionObservers.add(observer);
        return () -> electionObservers.remove(observer);
    }

    /** Returns this id if the cluster has such a broker. */
    int existing(int brokerId) {
        if (isClosed) {
            throw new IllegalStateException("this cluster is closed");
        }
        if (!brokerIds().contains(brokerId)) {
            throw new IllegalArgumentException("there is no broker %d, only %s".formatted(brokerId, brokerIds()));
        }
        return brokerId;
    }

    @Override
    public void close() {
        TestBookkeeping.despiteInterrupt(this::end);
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException exiting) {
            // the hook runs, and finds nothing to do
        }
        if (isForTests) {
            TestBookkeeping.requireNone(endRules(true));
        }
    }

    public boolean isClosed() {
        return isClosed;
    }

    private synchronized void end() {
        if (!isClosed) {
            isClosed = true;
            brokers.links(Listener.CLIENTS).forEach(Link::close);
            brokers.close();
        }
    }

    @Override
    public String toString() {
        return "the cluster at " + bootstrapServers();
    }
}
