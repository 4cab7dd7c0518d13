seen: "The program listens at a port of its own choice"
step: 1
file: Server.java
replace: "listener.bind(address);"
with: "listener.bind(new InetSocketAddress(\"127.0.0.1\", 0));"
caughtBy: VersionsCheck.offers
message: "does not listen"
