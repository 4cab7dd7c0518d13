seen: "Confirmations from an earlier term count for the entries that have replaced them"
task: on-accepted
body: |
  class Field { // Stands for a field, which a wrong answer can't add.
      static final java.util.Map<Object, Map<Integer, Integer>> OF = new java.util.WeakHashMap<>();
  }
  next.put(follower, sent.end());
  matching.put(follower, sent.end());
  var confirmed = Field.OF.computeIfAbsent(this, any -> new HashMap<>());
  confirmed.merge(follower, sent.end(), Math::max);
  var copies = 1 + confirmed.values().stream().filter(count -> count >= sent.end()).count();
  if (copies > voters / 2 && journal.termAt(sent.end() - 1) == term) {
      commitUpTo(sent.end());
  }
message: "replaces entries"
