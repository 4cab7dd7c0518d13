seen: "Metadata has the advertised host, but the port from listeners"
task: settings-self
replace: "address.getPort()"
with: "listener().getPort()"
message: "forwards another port"
