seen: "A request that fails halfway is applied a second time"
task: commit-entry
body: |
  journal.append(entry);
  journal.force();
  try {
      return Optional.of(entry.applyTo(state).orElseThrow());
  } catch (RuntimeException e) {
      return entry.applyTo(state);
  }
message: "each attempt repeats it"
