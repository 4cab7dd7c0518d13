seen: "The search doubles its step, and the next search goes on doubling it"
task: on-refused
body: |
  class Field { // Stands for a field, which a wrong answer can't add.
      static final java.util.Map<Object, Map<Integer, Integer>> OF = new java.util.WeakHashMap<>();
  }
  var steps = Field.OF.computeIfAbsent(this, any -> new HashMap<>());
  int step = steps.merge(follower, 1, (last, first) -> 2 * last);
  next.put(follower, Math.max(0, Math.min(sent.start() - step, followerSize)));
  matching.remove(follower);
message: "has to win term"
