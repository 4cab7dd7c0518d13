seen: "Only a topic's creation waits for the disk"
task: commit-entry
replace: "journal.force();"
with: "if (Request.parse(entry.request()).api().name().equals(\"CREATE_TOPICS\")) journal.force();"
message: "when commitEntry returned"
