seen: "random.nextInt(electionMs): a broker may ask again before an answer can arrive"
step: 3
file: ElectionTimeouts.java
replace: "return electionMs + random.nextInt(electionMs);"
with: "return random.nextInt(electionMs);"
caughtBy: WaitCheck.limits
message: "asks again before the answers can arrive"
got: "from 0 to 999"
breaks: "It ends. If a majority can talk to each other, one of them becomes the controller soon."
