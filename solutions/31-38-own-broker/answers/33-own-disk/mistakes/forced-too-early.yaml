seen: "The journal is forced before the entry is written"
task: commit-entry
body: |
  journal.force();
  journal.append(entry);
  return entry.applyTo(state);
message: "wasn't on the disk yet"
