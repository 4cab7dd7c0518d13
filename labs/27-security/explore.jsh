// Lab 27, by hand. Start it with:  ./lab jshell 27 --finished --script labs/27-security/explore.jsh
// or open the shell with  ./lab jshell 27 --finished  and type the lines one by one.

// A broker with TLS, logins and ACLs. Only admin may do anything so far.
var broker = SecuredCluster.withTls()
broker.as("admin").createTopic("readings", 1)
broker.as("admin").createTopic("invoices", 1)
System.out.println(broker.connect("127.0.0.1", "monitor", "monitor-secret"))

// Can a stranger find out from the error which users exist?
System.out.println(broker.connect("127.0.0.1", "monitor", "a guess"))
System.out.println(broker.connect("127.0.0.1", "nobody", "a guess"))

String write(String user) throws Exception {
    return outcome(() -> broker.as(user).producer().send(new ProducerRecord<>("readings", "-18.5")).get());
}
String read(String user, String topic) throws Exception {
    return outcome(() -> broker.as(user).read(topic, 1).get(0).value());
}
System.out.println(write("ships"))
broker.add("ALLOW ships WRITE topic readings")
System.out.println(write("ships"))

// The monitor may read everything but the invoices. Before you run it: does it still see that they exist?
broker.add("ALLOW monitor READ topic *", "DENY monitor READ topic invoices")
System.out.println(read("monitor", "readings"))
System.out.println(read("monitor", "invoices"))
System.out.println(broker.connect("127.0.0.1", "monitor", "monitor-secret"))

// READ on all topics includes DESCRIBE, and the denial did not. This one does.
broker.add("DENY monitor ALL topic invoices")
System.out.println(broker.connect("127.0.0.1", "monitor", "monitor-secret"))
broker.close()
