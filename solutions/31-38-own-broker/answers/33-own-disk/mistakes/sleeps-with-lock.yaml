seen: "The Fetch sleeps, and keeps the lock"
task: fetch-waits
replace: "state.await(deadlineMs - State.nowMs());"
with: "org.apache.kafka.common.utils.Utils.sleep(10);"
message: "without releasing"
