seen: "A very long journal outweighs a later term"
task: is-newer
body: |
  var own = journal.termAt(size() - 1) * 1_000_000L + size();
  return own > otherEnd.termBefore() * 1_000_000L + otherEnd.start();
message: "More entries of its last term"
