seen: "the callback removes a reading from the list over which the upload loops"
step: 1
file: Gateway.java
replace: "reading.container(), reading));"
with: "reading.container(), reading), (place, error) -> {\n                if (error == null) {\n                    pending.remove(reading);\n                }\n            });"
caughtBy: GatewayCheck.resultsArriveEarly
message: "your callback changes the collection"
breaks: "Kept. The gateway keeps a reading until it is acknowledged, and no longer."
evidence: null
