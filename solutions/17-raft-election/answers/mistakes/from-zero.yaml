seen: "random.nextInt(electionMs): a broker may ask again before an answer can arrive"
step: 3
file: ElectionTimeouts.java
replace: "return electionMs + random.nextInt(electionMs);"
with: "return random.nextInt(electionMs);"
caughtBy: WaitCheck.limits
message: "not added to electionMs"
breaks: "Elections end. If a majority of the brokers can talk to each other, one of them soon becomes the controller."
