seen: "A candidate gives up after ten lost elections"
task: check-timer
body: |
  class Field { // Stands for a field, which a wrong answer can't add.
      static final java.util.Map<Object, Integer> OF = new java.util.WeakHashMap<>();
  }
  int attempts = role == Role.CANDIDATE ? Field.OF.getOrDefault(this, 0) : 0;
  if (role != Role.LEADER && State.nowMs() > deadlineMs && attempts < 10) {
      Field.OF.put(this, attempts + 1);
      setVote(term + 1, self);
      become(Role.CANDIDATE, Cluster.NOBODY);
      restartTimer();
  }
message: "deadline number 11"
