package brokerfromscratch.checks.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;

/** Copies a cluster's disks, and restores them. */
final class RestoreOperator extends Operator {
    /** What the clients find when they start. */
    Applications.State restored;
    private List<String> addedLines;
    private String listUsers;

    RestoreOperator() {
        makeBackup("make-backup");
        restore("disks");
    }

    private void makeBackup(String section) {
        step(section, "Stop all clients", () -> {
            run(1);
            run(2);
            run(3);
        });
        step(section, "Stop the brokers cleanly right away, then the controller nodes", () -> {
            stopAllNodes();
            onEveryNode("mkdir backup && cp -Rp disk *.properties backup");
        });
    }

    private void restore(String section) {
        step(section, "Stop all clients, then all nodes", () -> {
            run(1);
            run(2);
            stopAllNodes();
        });
        step(section, "Move every node's directories aside, and copy its backup into their place",
            () -> onEveryNode("mv disk aside && cp -Rp backup/disk disk"));
        step(section, "Add these lines to each broker's configuration, and start all nodes", () -> {
            addedLines = step.listing().lines().toList();
            for (var broker : cluster.brokers()) {
                broker.addSettings(addedLines);
            }
            cluster.start(cluster.nodes);
            cluster.awaitInSync();
        });
        step(section, "Suspend retention in every topic", () -> run(1));
        step(section, "Remove the first of the three lines, and restart the brokers",
            () -> restartWithout(addedLines.subList(0, 1), cluster.brokers()));
        step(section, "Check the ends of each log", () -> assertThat(run(1)).contains("PASSED"));
        step(section, "Repeat every later change of users, ACLs and quotas", () -> {
            applications.replaceLogins();
            listUsers = command(1);
            assertSameLines(succeed(listUsers), "users.txt");
            assertSameLines(run(2), "acls.txt");
        });
        step(section, "Reset whatever remembers offsets outside Kafka", () -> { });     // our applications keep none
        step(section, "Unblock and start the clients", () -> {
            restored = applications.state();
            applications.assertNewRecordsArrive();
        });
        step(section, "Remove the other two lines, and restart the brokers one at a time", () -> {
            for (var broker : cluster.brokers()) {
                restartWithout(addedLines.subList(1, 3), List.of(broker));
                assertSameLines(succeed(listUsers.replace(machine.address(), broker.address())), "users.txt");
            }
        });
        step(section, "Give each topic its own retention again", () -> {
            for (var topic : saved("first.txt").lines().map(line -> line.split(":")[0]).distinct().toList()) {
                restoreSetting(topic, "retention.ms");
                restoreSetting(topic, "retention.bytes");
            }
        });
    }

    private void restoreSetting(String topic, String name) throws IOException {
        var ownSettings = find("topic " + topic + " are:\n((?: .*\n)*)", saved("settings.txt"));
        var value = Pattern.compile("(?m)^ +" + name + "=(\\S+)").matcher(ownSettings);
        if (value.find()) {
            run(1, "readings", topic, "retention.ms=VALUE", name + "=" + value.group(1));
        } else {
            run(2, "readings", topic, "retention.bytes", name);
        }
    }

    private void restartWithout(List<String> lines, List<Node> brokers) throws IOException {
        for (var broker : brokers) {
            var kept = Files.readAllLines(broker.configuration()).stream().filter(line -> !lines.contains(line)).toList();
            Files.write(broker.configuration(), kept);
        }
        cluster.stop(brokers);
        cluster.start(brokers);
        cluster.awaitInSync();
    }

    private void stopAllNodes() {
        cluster.stop(cluster.brokers());
        cluster.stop(cluster.controllers());
    }

    private void onEveryNode(String command) throws IOException {
        for (var node : cluster.nodes) {
            assertThat(node.run(command).exitCode()).as(command).isZero();
        }
    }

    private void assertSameLines(String output, String file) throws IOException {
        assertThat(output.lines()).as(file).containsExactlyInAnyOrderElementsOf(saved(file).lines().toList());
    }

    private String saved(String file) throws IOException {
        return Files.readString(machine.folder.resolve(file));
    }
}
