seen: "Metadata has the advertised host, but the port from listeners"
step: 2
file: Settings.java
replace: "address.getHostString(), address.getPort());"
with: "address.getHostString(), listener().getPort());"
caughtBy: MetadataCheck.itself
message: "advertised.listeners"
