# Our fixes, which `lab solution` shows. Each replaces a text that the shipped file has exactly once.
- step: 1
  file: Listener1.java
  seen: the container tries again after a missing permission
  replace: |2
            spring.kafka.consumer.auto-offset-reset=earliest
  with: |2
            spring.kafka.consumer.auto-offset-reset=earliest
            spring.kafka.listener.auth-exception-retry-interval=10s
- step: 2
  file: Listener2.java
  seen: the listener waits for its dead letter
  replace: |2
                template.send("readings-dlt", record.key(), record.value());
  with: |2
                template.send("readings-dlt", record.key(), record.value()).join();
- step: 2
  file: Listener2.java
  seen: so does the error handler
  replace: |2
                template.send("readings-dlt", (String) record.key(), (String) record.value()),
  with: |2
                template.send("readings-dlt", (String) record.key(), (String) record.value()).join(),
- step: 3
  file: Listener3.java
  seen: the error handler gets the exception, and goes back to that reading
  replace: |2
                // The service is only slow. We don't acknowledge, so we get this reading again.
  with: |2
                throw e;                                     // or delete the try and the catch
