seen: "the handlers continue, but no dead-letter topic is configured"
step: 2
file: DeadLetters.java
replace: "settings.put(\"errors.dead.letter.queue.topic.name\", Watchdog.DEAD_LETTERS);"
with: ""
caughtBy: DeadLettersCheck.keepsUnreadableRecords
message: "only if the settings name its topic"
breaks: "Nothing is lost. Each record is either processed or kept as a dead letter."
evidence: null
