seen: "A request that fails halfway is left out of the journal"
task: commit-entry
body: |
  var response = entry.applyTo(state);
  if (response.isPresent()) {
      journal.append(entry);
      journal.force();
  }
  return response;
message: "had already changed the state"
