lab: "40"
name: schemas
title: Schemas
packageName: workbook.schemas
minutes: 120
learn: put a schema's id before each value, decide which changes are safe, and keep a registry in a topic
moment: A ship gets new software, and the old monitor keeps reading. Two instances of your registry compete, and agree on each id.

steps:
  - number: 1
    title: Put the id before each value
    kind: core
    minutes: 20
    file: Framing.java
    member: write
    hints:
      - level: question
        text: |
          Avro's bytes have no names. Which of the two schemas knows the order in which they were written? And what is the id
          in a value that is JSON, or has only three bytes?
      - level: idea
        text: |
          Both methods return null for null. write: the byte 0, the id in four bytes, and then Avro's bytes. read: throw if
          there are fewer than five bytes, or the first is not 0. Only then get the writer's schema for the int at position 1,
          and decode the rest with both schemas.
      - level: code
        text: |
          ByteBuffer.allocate(5 + avro.length).put((byte) 0).putInt(schemaId).put(avro).array()

          var writer = registry.apply(ByteBuffer.wrap(value).getInt(1));
          // Avro.decode gets the bytes from position 5 on

  - number: 2
    title: Decide who may join
    kind: core
    minutes: 25
    file: Evolution.java
    member: problems
    hints:
      - level: question
        text: |
          With BACKWARD, the consumers are updated first. Which schema do they have then, and which one wrote the records that
          they find in the topic?
      - level: idea
        text: |
          A level makes two independent choices. One is the versions: all, or only the last one, if there is any. The other is
          the direction: the candidate reads (BACKWARD), the old version reads (FORWARD), both (FULL), or neither (NONE).
          Collect all problems.
      - level: code
        text: |
          var first = level.isTransitive() ? 0 : Math.max(0, history.size() - 1);
          for (var old : history.subList(first, history.size())) {
              // BACKWARD and FULL, also the transitive ones: whenReading(candidate, old)
              // FORWARD and FULL, also the transitive ones: whenReading(old, candidate)
          }

  - number: 3
    title: Let the log decide
    kind: core
    minutes: 40
    file: Subjects.java
    yours: true
    member: propose
    hints:
      - level: question
        text: |
          A proposal was right when it was made. Which two things can another record have taken since then? Which of your
          methods already knows what would be right now?
      - level: idea
        text: |
          Keep the versions of each subject, the schema of each id, and the id of each schema. propose only reads them. replay
          makes the same proposal again: if the result is equal, nothing that matters has happened in between, and it counts.
      - level: code
        text: |
          private final Map<String, List<Version>> bySubject = new HashMap<>();
          private final Map<String, Integer> ids = new HashMap<>();

          if (!proposal.equals(propose(proposal.subject(), proposal.schema()))) {
              return false;
          }
          // only now change your fields

breaks:
  main: workbook.schemas.ItBreaks
  mistake: null
