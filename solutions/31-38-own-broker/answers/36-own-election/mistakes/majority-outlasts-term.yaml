seen: "A majority is remembered until it expires, even in a later term"
task: recent-majority
body: |
  class Field { // Stands for a field, which a wrong answer can't add.
      static final java.util.Map<Object, Long> OF = new java.util.WeakHashMap<>();
  }
  supportedAtMs.values().stream().sorted(java.util.Comparator.reverseOrder())
      .skip(voters / 2 - 1).findFirst().ifPresent(atMs -> Field.OF.put(this, atMs));
  return Field.OF.containsKey(this) && State.nowMs() - Field.OF.get(this) < SUPPORT_LASTS_MS;
message: "It sees a message of term"
