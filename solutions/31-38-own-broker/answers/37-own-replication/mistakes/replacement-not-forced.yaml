seen: "Only a journal that is longer than ever before is forced"
task: store
body: |
  class Field { // Stands for a field, which a wrong answer can't add.
      static final java.util.Map<Object, Integer> OF = new java.util.WeakHashMap<>();
  }
  excerpt.entries().stream().skip(size() - excerpt.start()).forEach(journal::append);
  if (!excerpt.entries().isEmpty() && size() > Field.OF.getOrDefault(this, 0)) {
      journal.force();
      Field.OF.put(this, size());
  }
  commitUpTo(Math.min(excerpt.committed(), excerpt.end()));
message: "are removed before store is called"
