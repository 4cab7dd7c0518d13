seen: "after a change, only readings without an acknowledgement are sent"
step: 1
file: Gateway.java
replace: "var missing = notKnownAt(current);"
with: "var missing = kept().stream().filter(reading -> kept.get(reading).isEmpty()).toList();"
caughtBy: GatewayCheck.sendsAgain
message: "only what no site has acknowledged"
breaks: "Delivered. The site in use gets every reading that it lacks."
evidence: |
  East has acknowledged a1 and a2, but west never gets them.
