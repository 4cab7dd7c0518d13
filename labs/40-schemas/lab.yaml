lab: "40"
name: schemas
title: Schemas
packageName: workbook.schemas
minutes: 120
learn: put a schema's id before each value, decide which changes are safe, and keep a registry in a topic
moment: A ship gets new software, and the old monitor keeps reading. Two instances of your registry compete but agree on each id.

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
          Avro's bytes contain no field names. Which of the two schemas tells you the order in which the fields were written? And
          what is the id of a value that is JSON, or is only three bytes long?
      - level: idea
        text: |
          Both methods return null for null. write() produces a zero byte, the id in four bytes, and then Avro's bytes. read()
          throws if there are fewer than five bytes or the first one isn't 0. Only after that check does it look up the writer's
          schema by the int at position 1 and decode the rest with both schemas.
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
          A level combines two independent choices. One is which versions to check: all of them, or only the latest, if there is
          one. The other is the direction: the candidate is the reader (BACKWARD), the old version is the reader (FORWARD), both
          (FULL), or neither (NONE). Collect all the problems you find.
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
          A proposal was valid when it was made. Which two things might another record have claimed since then? Which of your
          methods already works out what would be valid now?
      - level: idea
        text: |
          Keep each subject's versions, each id's schema, and each schema's id. propose() only reads them. replay() makes the same
          proposal again. If the result is equal, nothing relevant has happened in between, so the proposal takes effect.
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
