package ownbroker.checks.rules;

import java.io.IOException;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The hosts in these settings need no name server, and no test opens their ports. */
@Tag("31")
@Tag("31-settings-self")
@DisplayName("Lab 31, step 2: Settings.self")
class AddressTest extends Scenario {
    @Test
    @Order(1)
    @DisplayName("a broker in a container names the address that clients can reach")
    void container() throws IOException {
        var self = self("node.id=1", "listeners=PLAINTEXT://0.0.0.0:9092", "advertised.listeners=PLAINTEXT://localhost:19092");
        expect("the host", "localhost", self.host(), "A client outside the container can't reach the address you listen on.");
        expect("the port", 19092, self.port(), "Docker forwards another port to the one you listen on.");
    }

    @Test
    @Order(2)
    @DisplayName("a broker with one address names that one")
    void laptop() throws IOException {
        tell("The settings have no advertised.listeners.");
        var self = self("node.id=1", "listeners=PLAINTEXT://localhost:9093");
        expect("the address", "localhost:9093", self.host() + ":" + self.port(), "Nothing stands between you and the client.");
    }

    @Test
    @Order(3)
    @DisplayName("the id comes from the settings")
    void id() throws IOException {
        var self = self("node.id=7", "listeners=PLAINTEXT://localhost:9092", "advertised.listeners=PLAINTEXT://localhost:9092");
        expect("the id", 7, self.id(), "In a cluster, clients tell the brokers apart by their ids.");
    }

    @Test
    @Order(4)
    @DisplayName("the advertised address counts, whatever the other one is")
    void advertised() throws IOException {
        var why = "The operator has told you how clients reach this broker.";
        expectNode("0 at 127.0.0.1:9092", why, "node.id=0", "listeners=PLAINTEXT://localhost:9093",
            "advertised.listeners=PLAINTEXT://127.0.0.1:9092");
        expectNode("1001 at localhost:9093", why, "node.id=1001", "listeners=PLAINTEXT://127.0.0.1:9093",
            "advertised.listeners=PLAINTEXT://localhost:9093");
        expectNode("12 at localhost:443", why, "node.id=12", "listeners=PLAINTEXT://localhost:40000",
            "advertised.listeners=PLAINTEXT://localhost:443");
    }

    @Test
    @Order(5)
    @DisplayName("the settings may be written in any way that Kafka accepts")
    void otherForms() throws IOException {
        var why = "The given methods of Settings understand this file.";
        expectNode("23 at 127.0.0.1:40000", why, "node.id=23 ", "listeners=PLAINTEXT://127.0.0.1:40000 ");
        expectNode("2 at 127.0.0.1:9192", why, "node.id=2", "listeners=PLAINTEXT://:9192");
        expectNode("3 at localhost:9292", why, "node.id=3", "listeners=CONTROLLER://127.0.0.1:9203, PLAINTEXT://localhost:9292");
        expectNode("3 at localhost:19092", why, "node.id=3", "listeners=PLAINTEXT://0.0.0.0:9092,CONTROLLER://0.0.0.0:9203",
            "advertised.listeners=CONTROLLER://127.0.0.1:9203,PLAINTEXT://localhost:19092,SSL://127.0.0.1:19093");
    }

    private void expectNode(String expected, String why, String... lines) throws IOException {
        startOver();
        var self = self(lines);
        expect("the node", expected, self.id() + " at " + self.host() + ":" + self.port(), why);
    }

    private Node self(String... lines) throws IOException {
        Yours.need("Settings", "self");
        Stream.of(lines).forEach(line -> tell("%s", line));
        var self = (Node) settings(newFolder(), lines).call("self");
        require(self != null, "self returned null", "A client needs an id and an address.");
        return self;
    }
}
